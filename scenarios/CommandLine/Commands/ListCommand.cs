using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports.Text;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>list</c>: lists the catalog.</summary>
internal static class ListCommand
{
    private const int WidthMin = 60;
    private const int WidthMax = 120;
    private const int WidthOffTerminal = 100;
    private static readonly string[] Kinds = ["deployments", "networks", "costs"];

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Option<bool> json = CommonArguments.Json();
        var command = new Command("list",
            "Lists the built-in catalog: scenarios, and parts that a scenario can use, such as networks.") { json };
        command.SetAction(parsed => List(parsed.GetValue(json)));
        return command;
    }

    private static int List(bool json)
    {
        if (json)
        {
            Console.Out.Write(JsonText.Of(Document(Catalog.BuiltIn)));
            return ExitCode.Done;
        }
        int width = Console.IsOutputRedirected ? WidthOffTerminal : Math.Clamp(Console.WindowWidth - 1, WidthMin, WidthMax);
        Terminal.Print(Lines(Catalog.BuiltIn, width));
        return ExitCode.Done;
    }

    private static JsonObject Document(Catalog catalog)
    {
        var document = new JsonObject
        {
            ["scenarios"] = new JsonArray(
                [.. catalog.Scenarios().Select(s => new JsonObject { ["name"] = s.Name, ["description"] = s.Description })]),
        };
        foreach (string kind in (string[])[.. Kinds, "claims"])
            document[kind] = new JsonArray([.. catalog.Parts(kind).Select(name => JsonValue.Create(name))]);
        return document;
    }

    /// <summary>The catalog as lines that are no longer than <paramref name="width"/>.</summary>
    internal static IEnumerable<string> Lines(Catalog catalog, int width)
    {
        IReadOnlyList<CatalogScenario> scenarios = catalog.Scenarios();
        int names = scenarios.Select(s => s.Name.Length).DefaultIfEmpty(0).Max();
        string indent = new(' ', names + 4);
        yield return $"scenarios: {ProgramName.Text} run NAME";
        foreach (CatalogScenario scenario in scenarios)
        {
            IReadOnlyList<string> description = Paragraph.Wrap(scenario.Description, Math.Max(1, width - indent.Length));
            yield return $"  {scenario.Name.PadRight(names)}  {(description.Count > 0 ? description[0] : "")}".TrimEnd();
            foreach (string line in description.Skip(1))
                yield return indent + line;
        }
        foreach (string kind in Kinds)
        {
            yield return $"{kind}: for the key `{(kind == "costs" ? kind : kind[..^1])}` of a scenario";
            foreach (string line in Paragraph.Wrap(string.Join(", ", catalog.Parts(kind)), Math.Max(1, width - 2)))
                yield return $"  {line}";
        }
        yield return "claims: for comparison with projections";
        foreach (string line in Paragraph.Wrap(string.Join(", ", catalog.Parts("claims")), Math.Max(1, width - 2)))
            yield return $"  {line}";
    }
}
