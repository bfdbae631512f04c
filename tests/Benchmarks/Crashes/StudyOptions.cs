using System.Globalization;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Reads options of the form <c>--name N</c>, and flags.</summary>
internal static class StudyOptions
{
    /// <summary>The flag that puts several nodes into a process. Faults then hit single nodes in it, and whole containers.</summary>
    public const string Shared = "--shared";

    /// <summary>Removes a flag from the arguments, and returns whether it was there.</summary>
    public static bool Take(ref string[] arguments, string flag)
    {
        bool isGiven = arguments.Contains(flag);
        arguments = [.. arguments.Where(a => a != flag)];
        return isGiven;
    }

    /// <summary>Returns the number after an option, or a default.</summary>
    public static int Number(string[] options, string name, int otherwise)
    {
        int at = Array.IndexOf(options, name);
        return at < 0 ? otherwise : int.Parse(options[at + 1], CultureInfo.InvariantCulture);
    }
}
