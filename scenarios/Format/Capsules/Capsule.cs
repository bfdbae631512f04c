using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Capsules;

/// <summary>A capsule is a scenario that fails by itself: a file whose first key, <c>capsule</c>, states what it breaks, and protects the
/// lines below from changes.</summary>
public static class Capsule
{
    /// <summary>A line near the top of each capsule, by which programs recognise one that they may replace.</summary>
    public const string Mark = "# Repeat it with: aurigraph-sim run FILE";

    /// <summary>Returns the text of a capsule.</summary>
    /// <param name="scenario">The scenario that fails; a capsule is sealed again.</param>
    /// <param name="property">The property that it breaks.</param>
    /// <param name="message">The violation, for a comment at the top.</param>
    public static string Seal(string scenario, string property, string message)
    {
        string body = string.Concat(scenario.Split('\n')
            .Where(l => !l.StartsWith('#') && !l.StartsWith(ScenarioKeys.Capsule.Name + ":", StringComparison.Ordinal) && l.Length > 0)
            .Select(l => l + "\n"));
        OutputMapping seal = new(
        [
            new(CapsuleKeys.Version.Name, new OutputScalar(ProgramRelease.Version, true)),
            new(CapsuleKeys.Breaks.Name, new OutputScalar(property, true)),
            new(CapsuleKeys.Digest.Name, new OutputScalar(DigestOf(body), true)),
        ], true);
        string comment = PrintableText.Of(message.ReplaceLineEndings(" "));
        return $"# {comment}\n{Mark}\n{ScenarioKeys.Capsule.Name}: {YamlText.Inline(seal)}\n{body}";
    }

    /// <summary>Adds an error if the text is a capsule that was changed or cut off, and a warning if another version wrote it.</summary>
    internal static void Check(string text, KeyValues root, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Capsule, out KeyValues? capsule))
            return;
        string version = capsule.Get(CapsuleKeys.Version);
        context.Warnings.When(version != ProgramRelease.Version, "scenario.other-version",
            $"Version {version} wrote this capsule, and this is {ProgramRelease.Version}, so it may not fail in the same way.");
        string[] lines = text.Split('\n');
        string body = string.Concat(lines.Skip(capsule.Node.Line).Where(l => l.Trim().Length > 0).Select(l => l.TrimEnd('\r') + "\n"));
        if (DigestOf(body) != capsule.Get(CapsuleKeys.Digest))
        {
            context.Errors.Add(capsule.At(CapsuleKeys.Digest), capsule.PathOf(CapsuleKeys.Digest),
                "the lines below have changed since the capsule was written, or some are missing; " +
                $"remove the line `{ScenarioKeys.Capsule.Name}` to run it as an ordinary scenario");
        }
    }

    /// <summary>Removes the key <c>capsule</c>.</summary>
    internal static MappingNode Open(MappingNode root) =>
        root with { Entries = [.. root.Entries.Where(e => e.Key.Text != ScenarioKeys.Capsule.Name)] };

    private static string DigestOf(string body) => StableHash.Of(body).ToString("x16");
}
