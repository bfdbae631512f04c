using System.Reflection;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>Separates a user's own libraries from .NET and this project's package.</summary>
public static class UserLibraries
{
    /// <summary>These assemblies, and all installed libraries of the user that they lead to.</summary>
    public static IReadOnlyCollection<Assembly> From(params IEnumerable<Assembly> roots)
    {
        HashSet<Assembly> found = [];
        Queue<Assembly> next = new(roots);
        while (next.TryDequeue(out Assembly? library))
        {
            if (!found.Add(library))
                continue;
            foreach (Assembly used in library.GetReferencedAssemblies().Where(Contains).Select(Installed).OfType<Assembly>())
                next.Enqueue(used);
        }
        return found;
    }

    /// <summary>Whether a library that user code refers to is also user code.</summary>
    internal static bool Contains(AssemblyName library) => library.Name is not (null or "Aurigraph.Applications" or "Aurigraph.Sim")
        && library.Name.Split('.')[0] is not ("System" or "Microsoft" or "netstandard" or "mscorlib");

    private static Assembly? Installed(AssemblyName name)
    {
        try
        {
            return Assembly.Load(name);
        }
        catch (IOException)
        {
            return null;
        }
    }
}
