using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Reports what a search found. The recommendation comes first. The designs of the three aims follow on the page, and
/// in a terminal with the details.</summary>
public static class PlanReport
{
    /// <summary>What its page has near its start.</summary>
    public const string Mark = "<title>Designs for ";

    private const int Shown = 5;
    private const int GuessesShown = 3;
    private const int NameWidth = 13;

    /// <summary>Relative precision of ceilings.</summary>
    private const double Blur = 1e-3;

    /// <summary>The report of a search.</summary>
    /// <param name="answer">What the search found.</param>
    /// <param name="target">Target as the user wrote it.</param>
    /// <param name="isBrief">Whether a terminal gets only the first screen.</param>
    public static Report Of(PlanAnswer answer, string target, bool isBrief = false)
    {
        var caveats = Caveats.Of(answer.Scenario);
        string verdict = answer.Order is { } order ? OrderWords.Headline(order, answer.Rules) : DesignWords.Headline(answer);
        string[] remarks = [.. answer.Order is null ? Remarks(answer) : Cautions(answer)];
        Prose[] lead = [.. Lead(answer).Select(Prose.Beneath)];
        IEnumerable<Block> first = Lead(answer).Select(sentence => new Prose(sentence)).Concat(FirstScreen(answer, remarks));
        return new Report("plan", NamedApplication.After(verdict, answer.Scenario), caveats)
        {
            Title = $"Designs for {answer.Scenario.Name}",
            Subjects = [new(answer.Scenario.Name), new(target + DesignWords.Demands(answer.Rules))],
            Lead = [.. lead, .. remarks.Select(Sentence)],
            Body = Body(answer),
            Summary = isBrief ? first : first.Concat(Details(answer)),
            Assets = new PageAssets("capacity.css"),
        };
    }

    /// <summary>Warns if real clients, or those of a lost node, may send a transfer again that the ledger does not recognise; else null.
    /// No design changes the key, because a network that has started cannot.</summary>
    internal static string? PayingTwice(PlanAnswer answer)
    {
        Workload load = answer.Scenario.Workload;
        bool sendsAgain = load.Protocol != ClientProtocol.Driver || load.FailsOver || answer.Rules.Survive is not null;
        return !sendsAgain || answer.Scenario.Storage.Nonces == NonceRule.Ordered ? null
            : "sending a transfer again can pay twice; remove `storage.nonces: any` unless the ledger began with it";
    }

    /// <summary>What limits every design, one line each.</summary>
    private static IEnumerable<string> Cautions(PlanAnswer answer)
    {
        if (PayingTwice(answer) is { } warning)
            yield return warning;
        foreach (string refusal in answer.NodeRefusals)
            yield return refusal;
        if (answer.Scenario.Workload.MeanShare is < 1 and double share)
        {
            yield return $"the target is the peak, and disks fill at the mean of {NumberFormat.Short(share * answer.First.Target.Tps)} "
                + "TPS; workload.meanShare sets that mean";
        }
        if (RecordLoad.Of(answer.Scenario) is { Growth: > 0 } records)
        {
            string age = NumberFormat.Span(answer.Rules.HorizonOfBill(answer.Scenario).Seconds);
            string which = answer.Rules.AddedRecordsAtStart > 0 ? $"the ledger has after another {age}" : $"the target creates in {age}";
            yield return $"designs must hold the {NumberFormat.DiskSize(records.StoredBytes)} of records that {which}; "
                + "--horizon sets that age";
        }
        else if (RecordLoad.Of(answer.Scenario) is { Creates: 0 })
        {
            yield return "the load creates no records; if yours does, set records.creates in workload.mix, which can multiply the price";
        }
        if ((answer.Order?.Obstacle ?? answer.First.Obstacle)?.Condition is { } condition)
            yield return $"the target needs {condition}";
        Plan shown = answer.Shown;
        if (TcpBuffers.Of(shown.Experiment, shown.Target.Tps) is { } buffers)
            yield return $"the design needs larger TCP buffers than Linux's defaults; {buffers.Remedy}";
        if (answer.IsOutOfTime)
            yield return "the search ran out of time, so this is the best so far; raise --time-limit";
        IEnumerable<string?> limited = answer.First.Target.Conditions.Select(c => c.LimitedFinality).Append(null);
        foreach (Threshold dropped in answer.Scenario.Thresholds.ExceptBy(limited, t => t.LimitedFinality, StringComparer.Ordinal))
            yield return $"the designs need not meet the scenario's threshold {dropped.Expression}; to require it, add it to --target";
    }

    /// <summary>What limits the answer, one line each.</summary>
    internal static IEnumerable<string> Remarks(PlanAnswer answer)
    {
        if (answer.First.Obstacle is not null)
            yield return $"even with the best hardware, {DesignWords.Obstacle(answer.First)}";
        foreach (string caution in Cautions(answer))
            yield return caution;
        if (answer.Designs is [{ Trial.Horizon: { Holds: false } horizon }, ..])
        {
            yield return $"the first design {horizon.Sentence}" + string.Concat(horizon.Disks.Where(d => d.Bytes > d.Size).Take(1)
                .Select(d => $"; for {NumberFormat.Span(horizon.Horizon.Seconds)}, {d.Owner} needs {NumberFormat.DiskSize(d.Bytes)}"));
        }
        if (DesignWords.Shortfall(answer) is { Length: > 0 } shortfall)
            yield return shortfall;
        foreach (string hint in answer.Hints)
            yield return hint;
        if ((answer.Nearest ?? answer.First).OutsideValidated is { } outside)
            yield return LedgerWords.Outside(outside);
    }

    private static Prose Sentence(string remark) => Prose.Beneath($"{Capitalised(remark)}.");

    private static IEnumerable<string> OfAims(PlanAnswer answer) => answer is { Order: not null, Rules.Machines: null }
        ? Remarks(answer).Except(Cautions(answer)).Prepend($"without a margin, storage or traffic: {DesignWords.Headline(answer)[..^1]}")
        : [];

    private static IEnumerable<Block> Body(PlanAnswer answer)
    {
        foreach (Block block in answer.Order is { } order ? OrderReport.OnPage(answer, order) : [])
            yield return block;
        if (answer.Rules.Machines is not null)
            yield break;
        Block[] ofAims =
        [
            new Section([Figure.Of(PriceDrawing.Of(answer)), .. OfAims(answer).Select(Sentence)]),
            new Section(Named(answer).Select(named => OnPage(named.Name, named.Design))) { Css = "designs" },
        ];
        yield return new Section(answer.Order is { Qualifies: true } ? [new Fold("Designs without a safety margin", ofAims)] : ofAims);
    }

    /// <summary>The sentences that complete the headline.</summary>
    private static IEnumerable<string> Lead(PlanAnswer answer)
    {
        if (answer.HighestOrder is { } highest)
            yield return OrderWords.Highest(highest);
        if (answer.Order is { Qualifies: true } order && OrderWords.Dominant(order.Design, answer.Rules) is { Length: > 0 } dominant)
            yield return dominant;
    }

    private static IEnumerable<Block> FirstScreen(PlanAnswer answer, string[] remarks) => answer.Order is { } order
        ? [.. OrderReport.InTerminal(answer, order), Facts.OfSummary(remarks.Select(r => new Fact("note", r)))]
        : remarks.Select(remark => new Prose(remark));

    private static IEnumerable<Block> Details(PlanAnswer answer)
    {
        if (answer.Order is { } order)
        {
            foreach (Block block in OrderReport.Details(answer, order))
                yield return block;
            yield return new Section(new Heading("its calculated ceilings"), Ladder(order.Design.Planned));
        }
        if (OfAims(answer).ToList() is [_, ..] remarks)
            yield return new Section(remarks.Select(remark => new Prose(remark)));
        if (answer.Designs.Count > 1)
            yield return new Section(Overview(answer));
        foreach ((int index, (string name, Plan design)) in Named(answer).Index())
            yield return InTerminal(name, design, listsChanges: index == 0 || ReferenceEquals(design, answer.Nearest));
        if (answer.Failed.Count > 0)
            yield return new Section(answer.Failed.Select(Failed));
        if (answer.First.RestsOn.Count > 0)
            yield return RestsOn(answer.First.RestsOn, answer.First.Target.Tps);
        var ceilings = new Heading("calculated ceilings now (* does not limit commits, but followers fall behind above it)");
        yield return new Section(ceilings, Ladder(answer.First.Now));
    }

    /// <summary>The designs, and then the nearest one if the target is out of reach.</summary>
    private static IEnumerable<(string Name, Plan Design)> Named(PlanAnswer answer)
    {
        foreach (Plan design in answer.Designs)
            yield return (DesignWords.Name(design), design);
        if (answer.Nearest is { } nearest)
            yield return ($"nearest, for {DesignWords.Rate(nearest.Target.Tps)}", nearest);
    }

    private static Box OnPage(string name, Plan design)
    {
        List<Block> blocks = [new Heading(Capitalised(name), DesignWords.Price(design.PricePlanned)), FactsOf(design)];
        if (design.Changes.Count > 0)
            blocks.Add(new Listing(design.Changes.Select(change => change.ToString())));
        return new Box(blocks);
    }

    private static Section InTerminal(string name, Plan design, bool listsChanges)
    {
        List<Block> blocks = [new Heading(name, $"{NumberFormat.Count(design.PriceNow)} -> {DesignWords.Price(design.PricePlanned)}")];
        if (listsChanges)
            blocks.Add(new Bullets(design.Changes.Select(change => change.ToString())));
        blocks.Add(FactsOf(design));
        if (design.Changes.Count > 0)
            blocks.Add(Prose.Note(string.Join(' ', design.Changes.Select(change => $"--set {change.Setting}"))));
        return new Section(blocks);
    }

    /// <summary>The facts of a design; those without a text are left out.</summary>
    private static Facts FactsOf(Plan design)
    {
        Fact[] facts =
        [
            new("nodes", DesignWords.Shape(design.Experiment.Deployment.Containers)),
            new("with", DesignWords.Equipment(design.Experiment)),
            new("whole bill", $"{OrderWords.Total(design.Bill)}: {OrderWords.Split(design)}"),
            new("guessed", OrderWords.Guessed(design)),
            new("gives up", DesignWords.GivesUp(design)),
            new("highest", DesignWords.Limit(design)),
            new("90 % range", DesignWords.Interval(design)),
            new("samples", DesignWords.Chances(design.Chances)),
            new("simulation", DesignWords.Simulation(design.Trial)),
            new("after a loss", DesignWords.Losses(design.Trial)),
            new("horizon", DesignWords.Horizon(design.Trial?.Horizon)),
        ];
        return new Facts(facts.Where(fact => fact.Text.Length > 0)) { NameWidth = NameWidth };
    }

    private static ReportTable Overview(PlanAnswer answer) => ReportTable.Of(
        [
            new("design"), new("EUR a month", ColumnKind.Number), new("nodes", ColumnKind.Number), new("highest", ColumnKind.Number),
            new("90 % range"), new("bottleneck"),
        ],
        answer.Designs.Select(d => new[]
        {
            DesignWords.Name(d), NumberFormat.Count(d.PricePlanned), NumberFormat.Count(d.Experiment.Deployment.AllNodes.Count()),
            d.Limit is not null ? DesignWords.Rate(d.Highest) : NumberFormat.Nothing,
            d.HighestTps is { } tps ? NumberFormat.Range(DesignWords.Rate(tps.Low), DesignWords.Rate(tps.High)) : NumberFormat.Nothing,
            (d.AfterLoss ?? d.Limit)?.Resource ?? "none",
        }));

    private static Prose Failed(Plan plan) =>
        new($"not confirmed: {DesignWords.Name(plan)} for {OrderWords.Total(plan.Bill)}: {DesignWords.Failure(plan.Trial!)}");

    private static ReportTable Ladder(IReadOnlyList<Ceiling> ceilings)
    {
        IEnumerable<string[]> rows = ceilings.Take(Shown)
            .Select(c => new[] { c.Resource + (c.BoundsCommits ? "" : "*"), Rate(c.Tps), $"{c.Formula}, {c.Where}" });
        return ReportTable.Of([new(""), new("", ColumnKind.Number), new("")], rows) with
        {
            Note = ceilings.Count > Shown ? $"and {ceilings.Count - Shown} higher ones" : "",
        };
    }

    /// <summary>Guesses that change the gain by 10 % or more, with the gain at both ends of their range.</summary>
    private static Section RestsOn(IReadOnlyList<PlanGuess> guesses, double target)
    {
        string Gain(PlanGain end) =>
            $"if {end.Value}: {Rate(end.Now)} -> {Rate(end.Planned)}{(end.Planned < target * (1 - Blur) ? ", short of the target" : "")}";
        IEnumerable<Fact> shown = guesses.Take(GuessesShown).Select(guess =>
            new Fact(guess.Input.Path, $"{guess.Input.Nominal} ({guess.Input.Source})") { Details = [Gain(guess.One), Gain(guess.Other)] });
        List<Block> blocks =
        [
            new Heading("the gain of the first design depends on uncertain inputs (lowest ceiling now -> as planned)"),
            new Facts(shown) { NameWidth = 0 },
        ];
        if (guesses.Count > GuessesShown)
            blocks.Add(Prose.Note($"and {guesses.Count - GuessesShown} more that change it by 10 % or more"));
        return new Section(blocks);
    }

    private static string Capitalised(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    private static string Rate(double tps) => $"{NumberFormat.Count(tps)}/s";
}
