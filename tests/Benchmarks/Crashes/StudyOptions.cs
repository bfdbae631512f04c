using System.Globalization;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Reads options of the form <c>--name N</c>.</summary>
internal static class StudyOptions
{
    /// <summary>Returns the number after an option, or a default.</summary>
    public static int Number(string[] options, string name, int otherwise)
    {
        int at = Array.IndexOf(options, name);
        return at < 0 ? otherwise : int.Parse(options[at + 1], CultureInfo.InvariantCulture);
    }
}
