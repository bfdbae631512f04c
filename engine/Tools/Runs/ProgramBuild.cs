using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Units;

namespace Aurigraph.Runs;

/// <summary>Identifies the code that computes results. Two builds with equal text give equal results for equal scenarios.</summary>
public static class ProgramBuild
{
    private const string Prefix = "Aurigraph.";
    private const int Digits = 8;

    /// <summary>The same code generates another load if a user's program gives its application other settings.</summary>
    private static readonly string UsersLoad = HostedApplication.OfProgram?.Code is { } own ? SampledLoad.DigestOf(own) : "";

    /// <summary>Hash of the libraries that simulate, 8 hexadecimal digits. Equal code that was built in the same folder has the same
    /// hash.</summary>
    public static string Id { get; } = Hash([]);

    /// <summary>Like <see cref="Id"/>, but it covers all libraries of the running program, so also those of live nodes.</summary>
    public static string WholeId => Hash(Assembly.GetEntryAssembly()?.EntryPoint?.DeclaringType is { } program ? [program] : []);

    /// <summary>The version and <see cref="Id"/>, for example <c>0.2.0+1f0c9a77</c>.</summary>
    public static string Current { get; } = $"{ThisMachine.Version}+{Id}";

    /// <summary>Like <see cref="Current"/>, but it also covers the libraries of these types.</summary>
    public static string Of(IEnumerable<Type> types) => $"{ThisMachine.Version}+{Hash(types)}";

    /// <summary>A user's code decides results too, so cached results and workers of another build of it must not be used.</summary>
    private static IReadOnlyCollection<Assembly> OfUser() => HostedApplication.OfProgram?.Code.GetType().Assembly is { } own
        ? UserLibraries.From(own, Assembly.GetEntryAssembly() ?? own) : [];

    /// <summary>Hashes the identifiers that the compiler derives from the code of each library.</summary>
    private static string Hash(IEnumerable<Type> types)
    {
        SortedDictionary<string, Guid> libraries = new(StringComparer.Ordinal);
        Queue<Assembly> next = new([typeof(ThisMachine).Assembly, .. types.Select(t => t.Assembly)]);
        while (next.TryDequeue(out Assembly? library))
        {
            if (!libraries.TryAdd(library.GetName().Name!, library.ManifestModule.ModuleVersionId))
                continue;
            foreach (AssemblyName name in library.GetReferencedAssemblies().Where(n =>
                n.Name!.StartsWith(Prefix, StringComparison.Ordinal) || n.Name == ProgramName.Tool))
                next.Enqueue(Assembly.Load(name));
        }
        foreach (Assembly library in OfUser())
            libraries.TryAdd(library.GetName().Name!, library.ManifestModule.ModuleVersionId);
        string all = string.Join('\n', libraries.Select(l => $"{l.Key} {l.Value:N}")) + UsersLoad;
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(all)))[..Digits];
    }
}
