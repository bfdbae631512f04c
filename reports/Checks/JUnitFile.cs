using System.Globalization;
using System.Xml;
using System.Xml.Linq;
using Aurigraph.Reports.Output;

namespace Aurigraph.Reports.Checks;

/// <summary>Writes conditions as JUnit XML, which GitLab, Jenkins and GitHub actions show as tests: one test case for each
/// condition.</summary>
public static class JUnitFile
{
    /// <summary>Checks before a run that the file can be written. Does nothing without a path.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write the file.</exception>
    public static void EnsureWritable(string? path)
    {
        if (path is null)
            return;
        if (Path.GetDirectoryName(path) is { Length: > 0 } folder)
            Directory.CreateDirectory(folder);
        AtomicFile.EnsureReplaceable(path, "<testsuite");
    }

    /// <summary>Writes the file. Does nothing without a path.</summary>
    /// <param name="path">The file; null for none.</param>
    /// <param name="suite">Name of the test suite: the command.</param>
    /// <param name="conditions">The conditions.</param>
    /// <param name="time">How long the check took.</param>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write the file.</exception>
    public static void Write(string? path, string suite, IReadOnlyList<CheckedCondition> conditions, TimeSpan time)
    {
        if (path is not null)
            AtomicFile.Replace(path, Text(suite, conditions, time));
    }

    /// <summary>The document as text.</summary>
    /// <param name="suite">Name of the test suite: the command.</param>
    /// <param name="conditions">The conditions.</param>
    /// <param name="time">How long the check took.</param>
    public static string Text(string suite, IReadOnlyList<CheckedCondition> conditions, TimeSpan time)
    {
        ArgumentNullException.ThrowIfNull(conditions);
        string seconds = time.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture);
        XAttribute[] counts =
        [
            new("name", suite), new("tests", conditions.Count), new("failures", conditions.Count(c => !c.Holds)), new("errors", 0),
            new("time", seconds),
        ];
        IEnumerable<XElement> cases = conditions.Select(c => new XElement("testcase",
            new XAttribute("classname", Valid(c.Subject)), new XAttribute("name", Valid(c.Condition)),
            c.Holds ? new XElement("system-out", Valid(c.Finding))
                : new XElement("failure", new XAttribute("message", Valid(c.Finding)), Valid($"{c.Condition}\n{c.Finding}"))));
        var root = new XElement("testsuites", counts, new XElement("testsuite", counts, cases));
        return $"<?xml version=\"1.0\" encoding=\"utf-8\"?>\n{root.ToString().ReplaceLineEndings("\n")}\n";
    }

    /// <summary>Removes characters that XML does not allow: texts may come from files.</summary>
    private static string Valid(string text) => string.Concat(text.Where(c => XmlConvert.IsXmlChar(c)));
}
