using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Model;
using Aurigraph.Units;

namespace Aurigraph.Reports.Learning;

/// <summary>Reports what was learned from a running network. Order: load, verdict, charts, errors, what is open, costs, notes,
/// next command.</summary>
public static class LearnedReport
{
    /// <summary>What its page has near its start, so that no other file is replaced.</summary>
    public const string Mark = ": learned costs · Aurigraph.Sim</title>";

    /// <summary>The report of a fit.</summary>
    /// <param name="learned">What was learned.</param>
    /// <param name="files">Where it was written.</param>
    /// <param name="origin">How the load was read; null if that is unknown.</param>
    public static Report Of(LearnedNetwork learned, LearnedFiles files, LoadOrigin? origin = null)
    {
        ArgumentNullException.ThrowIfNull(learned);
        ArgumentNullException.ThrowIfNull(files);
        string load = LearnedWords.Load(learned, origin);
        string[] opening = origin?.Doubt is { } doubt ? [load, $"Warning: {doubt}"] : [load];
        return new Report("costs of a running network", LearnedWords.Verdict(learned, origin), LearnedWords.CaveatsOf(learned))
        {
            Title = $"{learned.Scenario}: learned costs",
            Subjects = [new(learned.Scenario), new(files.Costs)],
            Question = string.Join(' ', opening),
            Opening = [new Bullets(opening) { MarksCode = true, Css = "load" }],
            IsAlarming = origin?.Doubt is not null,
            Lead = [Prose.Beneath(LearnedWords.Basis(learned))],
            Body = Body(learned, files),
            Summary = LearnedText.Summary(learned, files),
            Next = new NextCommand(files.NextCommand, learned.IsWellDescribed
                ? "Find the highest load with these costs; --set changes nodes, load or disks"
                : "Check that the scenario describes this network; until then, expect errors at least as large as those above"),
            Assets = new PageAssets("learned.css"),
        };
    }

    private static IEnumerable<Block> Body(LearnedNetwork learned, LearnedFiles files)
    {
        yield return new Section(LearnedFigure.All.Select(figure => Chart(learned, figure))) { Css = "columns" };
        List<Block> check = [];
        if (learned.Errors.Count > 0)
            check.Add(new Box(LearnedWords.Errors(learned)));
        if (learned.Open.Count > 0)
            check.Add(Sentences("What the data leaves open", learned.Open));
        yield return new Section(check) { Css = "columns" };
        yield return new Section(LearnedWords.Costs(learned));
        List<string> notes = [.. learned.Notes];
        if (files.Trace is { } trace)
            notes.Add($"The trace {trace.Path} has {trace.Summary}.");
        if (notes.Count > 0)
            yield return new Section(Sentences("Notes on the data", notes));
    }

    private static Figure Chart(LearnedNetwork learned, LearnedFigure figure)
    {
        var drawing = new PastDrawing(learned, figure);
        string finding = Finding(figure, learned.Errors.FirstOrDefault(error => error.Figure == figure.Key), drawing.IsMeasured);
        return Figure.Of(new Heading(finding, drawing.Description), narrow => drawing.Draw(finding, narrow)) with
        {
            Notes = figure.Key == "tps" ? [Prose.Note(LearnedWords.LoadIsInput)] : [],
        };
    }

    private static string Finding(LearnedFigure figure, PastError? error, bool isMeasured)
    {
        if (error is null)
            return $"{figure.Title} was not {(isMeasured ? "checked" : "measured")}";
        string beyond = error.IsLarge ? $", more than the limit of {NumberFormat.Percent(error.Limit)}" : "";
        return $"{figure.Title} is off by {NumberFormat.Percent(error.MeanAbsolute)}{beyond}";
    }

    private static Box Sentences(string title, IReadOnlyList<string> sentences) =>
        new(new Heading(title), new Bullets(sentences) { MarksCode = true });
}
