using System.Reflection;
using System.Text.RegularExpressions;

namespace Aurigraph.Applications;

/// <summary>Tells the failures of a machine from those of an application. An application fails alike on all nodes, so its call can be
/// invalid. A machine fails alone, so an outcome that rested on its failure would split the ledger.</summary>
internal static class MachineFailures
{
    /// <summary>Whether an exception, or one that it wraps, says that this machine lacks memory, code or speed.</summary>
    public static bool Include(Exception thrown) => thrown switch
    {
        OutOfMemoryException or InsufficientExecutionStackException or RegexMatchTimeoutException => true,
        TypeLoadException or ReflectionTypeLoadException or MissingMemberException or FileLoadException or BadImageFormatException => true,
        FileNotFoundException { FileName: { } missing } when IsAssemblyName(missing) => true,
        // Static constructors are the one place where an application may read a file, for example a table that comes with its code.
        TypeInitializationException { InnerException: IOException or UnauthorizedAccessException } => true,
        AggregateException several => several.InnerExceptions.Any(Include),
        _ => thrown.InnerException is { } inner && Include(inner),
    };

    /// <summary>The runtime reports a missing library by its full assembly name, not by a path.</summary>
    private static bool IsAssemblyName(string name) => name.Contains(", Culture=", StringComparison.Ordinal);
}
