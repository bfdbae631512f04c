using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Mappings;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>Joins the figures of the nodes into those of the network and its containers.</summary>
internal sealed class HistoryBuilder
{
    private const int ServerNotesMax = 5;

    /// <summary>Rates within this share of each other may be those of one counter, scraped at different moments.</summary>
    private const double SameRate = 0.05;

    private readonly AnswerSet _answers;
    private readonly TimeGrid _grid;
    private readonly MetricMapping _mapping;
    private readonly Deployment _deployment;
    private readonly NodeSeries _nodes;
    private readonly Dictionary<MappedFigure, MappedQuery> _queries = [];
    private readonly List<string> _notes;

    /// <summary>The only node that leads at each time, or -1; null if the leader is not known.</summary>
    private readonly int[]? _leaders;

    /// <summary>Matches the series to the nodes, and finds the queries that have any.</summary>
    /// <exception cref="MonitoringException">The nodes are not those of the scenario, or a required query has no series.</exception>
    public HistoryBuilder(AnswerSet answers, MetricMapping mapping, Deployment deployment)
    {
        (_answers, _grid, _mapping, _deployment) = (answers, answers.Grid, mapping, deployment);
        _nodes = new NodeSeries(answers, mapping, deployment);
        _notes = [.. answers.Notes, .. ServerNotes(), .. _nodes.Notes];
        foreach ((MappedFigure figure, MappedQuery entry) in mapping.Queries)
            Admit(figure, entry);
        if (_queries.TryGetValue(MappedFigure.Started, out MappedQuery? started))
            PlausibleValues.CheckStart(started, TimeGrid.Median(_nodes.Started.SelectMany(times => times)), _grid.End);
        if (_queries.TryGetValue(MappedFigure.Leader, out MappedQuery? leader))
        {
            double[][] flags = _nodes.Gauge(leader);
            PlausibleValues.CheckFlags(leader, flags.SelectMany(values => values));
            _leaders = [.. Times.Select(k => AllNodes.Where(node => flags[node][k] > 0).ToList() is [int only] ? only : -1)];
        }
    }

    private IEnumerable<int> Times => Enumerable.Range(0, _grid.Count);

    private IEnumerable<int> AllNodes => Enumerable.Range(0, _nodes.Count);

    /// <summary>The steps from the first scrape to the last.</summary>
    /// <exception cref="MonitoringException">No step is steady, or values are implausible in their unit.</exception>
    public NetworkHistory Build()
    {
        double[] tps = Total(MappedFigure.Transactions), batches = Total(MappedFigure.Batches), sent = Total(MappedFigure.SentBytes);
        double[] received = Total(MappedFigure.TransactionBytes), messages = Total(MappedFigure.Messages);
        double[] finality = MeanMs(MappedFigure.Finality), sync = SyncMs(), roundTrip = MeanMs(MappedFigure.RoundTrip);
        double[] elections = Total(MappedFigure.Elections);
        ContainerStep[][] containers = Containers();
        List<int> range = Range();
        SteadySteps steady = new(_nodes, _grid, range)
        {
            HasElection = k => elections[k] > 0 || (_leaders is not null && (_leaders[k] < 0 || _leaders[k] != _leaders[k - 1])),
            LacksValue = k => double.IsNaN(tps[k]) ? _queries[MappedFigure.Transactions].Query
                : containers[k].Any(c => c.Cores is null) ? _queries[MappedFigure.Cpu].Query : null,
        };
        HashSet<int> fitted = steady.Find(_mapping, _notes);
        List<HistoryStep> steps = [.. range.Select(k => new HistoryStep
        {
            End = MomentText.Moment(_grid[k]),
            IsSteady = fitted.Contains(k),
            Tps = Known(tps[k]),
            Batches = Known(batches[k]),
            TransactionBytes = received[k] > 0 ? Known(received[k] / tps[k]) : null,
            SentBytes = Known(sent[k]),
            Messages = Known(messages[k]),
            FinalityMs = Known(finality[k]),
            SyncMs = Known(sync[k]),
            RoundTripMs = Known(roundTrip[k]),
            Containers = containers[k],
        })];
        PlausibleValues.Check([.. steps.Where(s => s.IsSteady)], _queries, _deployment, _notes);
        string?[] doubts = [Doubt(MappedFigure.Batches, fitted), Doubt(MappedFigure.TransactionBytes, fitted)];
        _notes.AddRange(doubts.OfType<string>());
        return new NetworkHistory
        {
            Mapping = _mapping.Name,
            Software = _mapping.Software,
            DescribedBy = _mapping.DescribedBy,
            IsTimedFromAdmission = _queries.GetValueOrDefault(MappedFigure.Finality) is { IsFromAdmission: true },
            Step = TimeSpan.FromSeconds(_grid.Step),
            Steps = steps,
            LoadCounter = PrintableText.Of(LoadCounter()),
            LoadDoubt = Doubt(MappedFigure.Transactions, fitted),
            Notes = [.. _notes.Select(PrintableText.Of)],
        };
    }

    private static double? Known(double value) => double.IsFinite(value) ? value : null;

    /// <summary>The steps with data. Nodes are scraped in turn, so a step at an end may lack some of them without being a gap.</summary>
    private List<int> Range()
    {
        List<int> scraped = [.. Times.Where(k => AllNodes.Any(node => !double.IsNaN(_nodes.ScrapedAt(node, k))))];
        return scraped is not [int first, .., int last] ? [] : [.. Enumerable.Range(first + 1, last - first)
            .Where(k => (k > first + 1 && k < last) || AllNodes.All(node => _nodes.IsWhole[node][k]))];
    }

    private string LoadCounter()
    {
        MappedQuery entry = _queries[MappedFigure.Transactions];
        string nodes = Counted.Of(_nodes.Rates(entry, entry.Query, entry.Factor).Count(node => node is not null), "node");
        return entry.Combine switch
        {
            NodeCombination.Sum => $"the sum of `{entry.Query}` over {nodes}",
            NodeCombination.Median => $"the median of `{entry.Query}` over {nodes}",
            _ => $"`{entry.Query}` of the leader",
        };
    }

    /// <summary>Counters are equal if each node counts all events, or if a balancer spreads them evenly. Only the user knows.</summary>
    private string? Doubt(MappedFigure figure, HashSet<int> steady)
    {
        if (_queries.GetValueOrDefault(figure) is not { IsCombineStated: false } entry)
            return null;
        List<double[]> rates = [.. _nodes.Rates(entry, entry.Query, entry.Factor).OfType<double[]>()];
        List<int> known = [.. steady.Where(k => rates.TrueForAll(node => double.IsFinite(node[k])))];
        List<double> means = [.. rates.Select(node => known.Sum(k => node[k]) / known.Count).Where(mean => mean > 0)];
        double median = TimeGrid.Median(means);
        int same = means.Count(mean => Math.Abs(mean - median) <= SameRate * median);
        return same < 2 ? null : PrintableText.Of(
            $"{(same == _nodes.Count ? "All " : "")}{same} nodes have the same counter `{entry.Query}`, and they were added up to "
            + $"{NumberFormat.Short(means.Sum())} a second. If each counts for the whole network, it is {NumberFormat.Short(median)}: "
            + $"add `combine: median` to `{entry.Key}` in the mapping, and fit again. If each counts its own share, add `combine: sum`.");
    }

    private IEnumerable<string> ServerNotes() => _answers.ByQuery
        .SelectMany(a => (a.Value.Warnings ?? []).Concat(a.Value.Infos ?? []).OfType<string>().Select(text => (Query: a.Key, Text: text)))
        .DistinctBy(said => said.Text).Take(ServerNotesMax)
        .Select(said => $"Prometheus said of the query `{said.Query}`: {PrintableText.Short(said.Text, 400).TrimEnd('.')}.");

    private void Admit(MappedFigure figure, MappedQuery entry)
    {
        string? empty = new[] { entry.Query, entry.Count }.OfType<string>().FirstOrDefault(query => !_nodes.Has(query));
        List<string> lacking = figure == MappedFigure.Cpu && empty is null
            ? [.. AllNodes.Where(node => !_nodes.Has(entry.Query, node)).Select(node => _nodes.Match.Names[node])] : [];
        if (empty is null && lacking.Count == 0)
        {
            _queries[figure] = entry;
            return;
        }
        bool isNeeded = figure is MappedFigure.Transactions or MappedFigure.Cpu
            || (figure == MappedFigure.Leader && _mapping.Queries[MappedFigure.Transactions].Combine == NodeCombination.Leader);
        string finding = !_answers.ByQuery.ContainsKey(empty ?? entry.Query) ? "is not in the export"
            : $"has no series of {(empty is null ? NodeMatch.Some(lacking) : "the nodes")}";
        if (isNeeded)
        {
            throw new MonitoringException($"{entry.Place}: {entry.Key}: the query `{empty ?? entry.Query}` {finding} {_grid}. Give a query "
                + $"that has values, and keeps the labels job, instance and node as `{_mapping.Nodes}` has them.");
        }
        _notes.Add($"The query `{empty}` {finding}, so `{entry.Key}` is not known.");
    }

    private double[] Total(MappedFigure figure) => _queries.TryGetValue(figure, out MappedQuery? entry)
        ? Total(entry, entry.Query, entry.Factor) : [.. Times.Select(_ => double.NaN)];

    private double[] Total(MappedQuery entry, string query, double factor)
    {
        double[]?[] rates = _nodes.Rates(entry, query, factor);
        List<double[]> known = [.. rates.OfType<double[]>()];
        return [.. Times.Select(k => entry.Combine switch
        {
            NodeCombination.Sum => known.Sum(node => node[k]),
            NodeCombination.Median => TimeGrid.Median(known.Select(node => node[k])),
            _ => k > 0 && _leaders is not null && _leaders[k] >= 0 && _leaders[k] == _leaders[k - 1]
                ? rates[_leaders[k]]?[k] ?? double.NaN : double.NaN,
        })];
    }

    private double[] MeanMs(MappedFigure figure) => _queries.TryGetValue(figure, out MappedQuery? entry)
        ? [.. Total(figure).Zip(Total(entry, entry.Count!, 1), (seconds, events) => 1e3 * seconds / events)] : Total(figure);

    /// <summary>A node that its CPU quota stops counts that pause as part of a sync. This mostly hits the leader, and not the median
    /// node.</summary>
    private double[] SyncMs()
    {
        if (!_queries.TryGetValue(MappedFigure.Sync, out MappedQuery? entry))
            return Total(MappedFigure.Sync);
        double[]?[] seconds = _nodes.Rates(entry, entry.Query, entry.Factor), syncs = _nodes.Rates(entry, entry.Count!, 1);
        return [.. Times.Select(k => TimeGrid.Median(AllNodes.Select(node => 1e3 * seconds[node]?[k] / syncs[node]?[k] ?? double.NaN)))];
    }

    /// <summary>The figures of the containers, by time.</summary>
    private ContainerStep[][] Containers()
    {
        MappedQuery cpu = _queries[MappedFigure.Cpu];
        double[][] cores = cpu.Unit == MappedQuery.Cores ? _nodes.Gauge(cpu)
            : [.. _nodes.Rates(cpu, cpu.Query, cpu.Factor).OfType<double[]>()];
        MappedQuery? memory = _queries.GetValueOrDefault(MappedFigure.Memory);
        double[][]? bytes = memory is null ? null : _nodes.Gauge(memory, Math.Max);
        var indices = _nodes.Match.Nodes.Index().ToDictionary(node => node.Item, node => node.Index);
        List<(Container Container, int[] Nodes)> all =
            [.. _deployment.Containers.Select(c => (c, c.Nodes.Select(n => indices[n]).ToArray()))];
        NoteSeparateProcesses(all.Where(c => c.Container.Processes == 1 && !cpu.IsPerContainer), cores);
        return [.. Times.Select(k => all.Select(c => Step(c.Container, c.Nodes, k)).ToArray())];

        ContainerStep Step(Container container, int[] nodes, int k)
        {
            // Nodes that share a process report the same figures, each at the time of its own scrape.
            bool isShared = container.Processes == 1;
            double used = nodes.Sum(node => cores[node][k]) / (isShared || cpu.IsPerContainer ? nodes.Length : 1);
            double held = bytes is null ? double.NaN
                : isShared || memory!.IsPerContainer ? nodes.Max(node => bytes[node][k]) : nodes.Sum(node => bytes[node][k]);
            double uptime = _grid[k] - nodes.Max(node => _nodes.Started[node][k]);
            return new ContainerStep(Known(used), Known(held), _leaders is not null && nodes.Contains(_leaders[k]),
                Math.Abs(uptime) < MomentText.Latest ? TimeSpan.FromSeconds(Math.Max(0, uptime)) : null);
        }
    }

    private void NoteSeparateProcesses(IEnumerable<(Container Container, int[] Nodes)> shared, double[][] cores)
    {
        List<string> separate = [.. shared.Where(c => TimeGrid.Median(
            Times.Select(k => c.Nodes.Max(node => cores[node][k]) / c.Nodes.Min(node => cores[node][k]))) > 1.25)
            .Select(c => c.Container.Id)];
        if (separate.Count > 0)
        {
            _notes.Add($"The nodes of {NodeMatch.Some(separate)} share a process in the scenario, but report different CPU times. Their "
                + "mean was taken. If each has its own process, set `deployment.process: node`.");
        }
    }
}
