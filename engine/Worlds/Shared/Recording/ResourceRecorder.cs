using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Records what each container used and did in each second of a run. To bound memory, two rows become one whenever there are too
/// many, so the rows of a long run cover 2, 4, 8 and more seconds.</summary>
public sealed class ResourceRecorder
{
    private const int AllRowsMax = 30_000;
    private const int RowsMin = 2;

    private readonly Recorder _recorder;
    private readonly IReadOnlyList<Container> _containers;
    private readonly List<ResourceRow>[] _rows;
    private readonly Dictionary<NodeId, Duration> _blocked = [];
    private readonly int _rowsMax;
    private double _secondsPerRow = 1;
    private VirtualTime _since = VirtualTime.Zero;

    /// <summary>Creates a recorder without rows.</summary>
    /// <param name="recorder">Records the transactions of the run.</param>
    /// <param name="containers">The containers, in deployment order.</param>
    public ResourceRecorder(Recorder recorder, IReadOnlyList<Container> containers)
    {
        ArgumentNullException.ThrowIfNull(containers);
        (_recorder, _containers) = (recorder, containers);
        _rows = [.. containers.Select(_ => new List<ResourceRow>())];
        _rowsMax = Math.Max(RowsMin, AllRowsMax / Math.Max(1, containers.Count) / 2 * 2);
    }

    /// <summary>Adds a row for the time since the last one. A rest of less than a second is joined to the row before it, because shares of
    /// so short a time would be misleading.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="hardware">Completes a row with what the hardware of a container did; takes the index of the container. Null if that is
    /// not known yet.</param>
    public void Add(VirtualTime now, Func<int, ResourceRow, ResourceRow>? hardware = null)
    {
        double seconds = (now - _since).Seconds;
        if (seconds <= 0)
            return;
        for (int i = 0; i < _rows.Length; i++)
        {
            List<ResourceRow> rows = _rows[i];
            ResourceRow row = Load(_containers[i], seconds, now);
            row = hardware?.Invoke(i, row) ?? row;
            if (rows.Count > 0 && (seconds < 1 || rows[^1].Seconds < _secondsPerRow))
                rows[^1] = ResourceRow.Join(rows[^1], row);
            else
                rows.Add(row);
        }
        _since = now;
        if (_rows.Length > 0 && _rows[0].Count > _rowsMax)
            Thin();
    }

    /// <summary>Returns the rows of all containers.</summary>
    public IReadOnlyList<ResourceSeries> Series() =>
        [.. _containers.Select((c, i) => new ResourceSeries(c.Id, c.Host, c.Memory.Bytes, [.. _rows[i]]))];

    private ResourceRow Load(Container container, double seconds, VirtualTime now)
    {
        (long final, PhaseMeans? phases, RejectionCounts rejections) = _recorder.Transactions.Entries.Take(container.Nodes);
        return new ResourceRow
        {
            Second = _since.Seconds,
            Seconds = seconds,
            Window = container.Nodes.Max(n => Blocked(n, now)) / seconds,
            Backlog = container.Nodes.Sum(_recorder.Transactions.InFlightOf),
            LagMs = LagMsOf(container, now),
            Final = final,
            Phases = phases,
            Rejections = rejections,
        };
    }

    private double? LagMsOf(Container container, VirtualTime now) =>
        container.Role != NodeRole.Validator && container.Follow == StreamContent.None ? null
            : container.Nodes.Where(_recorder.Members.Counts).Max(node => _recorder.Commits.LagOf(node, now)?.Milliseconds);

    /// <summary>The seconds since the last row for which a limit on batches in flight held a node back.</summary>
    private double Blocked(NodeId node, VirtualTime now)
    {
        if (!_recorder.Windows.TryGetValue(node, out WindowClock? clock))
            return 0;
        Duration before = _blocked.GetValueOrDefault(node);
        _blocked[node] = clock.Total(now);
        return (_blocked[node] - before).Seconds;
    }

    private void Thin()
    {
        _secondsPerRow *= 2;
        foreach (List<ResourceRow> rows in _rows)
        {
            int kept = 0;
            for (int i = 0; i < rows.Count; i += 2)
                rows[kept++] = i + 1 < rows.Count ? ResourceRow.Join(rows[i], rows[i + 1]) : rows[i];
            rows.RemoveRange(kept, rows.Count - kept);
        }
    }
}
