using System.Reflection;
using System.Runtime.Loader;

namespace Aurigraph.PlantedFaults.Tests.Compiling;

/// <summary>An isolated load context with the assemblies of a mutant and all that depend on them. The others are shared, so their code is
/// compiled once. The context is never unloaded: code in an unloadable one is fully optimised at once, which takes far longer.</summary>
internal sealed class MutantContext(IReadOnlyDictionary<string, byte[]> mutated) : AssemblyLoadContext("mutant")
{
    /// <summary>Loads a trial into this context by the name of its type. The result takes a seed and returns what the trial
    /// found.</summary>
    public Func<TInput, string?> Trial<TInput>(Type trial)
    {
        Func<TInput, string?> run = Entry<Func<TInput, string?>>(trial);
        return input =>
        {
            // Akka finds the scheduler, dispatcher and mailbox by name.
            using (EnterContextualReflection())
                return run(input);
        };
    }

    /// <summary>Loads a trial into this context, and returns its method <c>Run</c>.</summary>
    public TRun Entry<TRun>(Type trial)
        where TRun : Delegate
    {
        Type own = LoadFromAssemblyName(trial.Assembly.GetName()).GetType(trial.FullName!, throwOnError: true)!;
        return own.GetMethod("Run", BindingFlags.Public | BindingFlags.Static)!.CreateDelegate<TRun>();
    }

    /// <inheritdoc/>
    protected override Assembly? Load(AssemblyName assemblyName)
    {
        if (mutated.TryGetValue(assemblyName.Name!, out byte[]? image))
            return LoadFromStream(new MemoryStream(image));
        return IsAffected(assemblyName) ? LoadFromAssemblyPath(Default.LoadFromAssemblyName(assemblyName).Location) : null;
    }

    private bool IsAffected(AssemblyName name) => name.Name!.StartsWith("Aurigraph.", StringComparison.Ordinal)
        && (mutated.ContainsKey(name.Name) || Default.LoadFromAssemblyName(name).GetReferencedAssemblies().Any(IsAffected));
}
