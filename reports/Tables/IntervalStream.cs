using System.Text.Json.Nodes;
using Aurigraph.Measurement;

namespace Aurigraph.Reports.Tables;

/// <summary>Turns a run into JSON while it goes on: one object for each second, with the names of the columns of timeline.csv and the
/// faults that fired in it. Finality there can still grow; <c>notFinal</c> is the number of transactions that it waits for.</summary>
/// <param name="output">Receives the objects.</param>
public sealed class IntervalStream(Action<JsonObject> output)
{
    private readonly List<FaultSpan> _faults = [];
    private int _rows;

    /// <summary>Writes the second that has ended, if any.</summary>
    public void Add(RunProgress progress)
    {
        ArgumentNullException.ThrowIfNull(progress);
        _faults.AddRange(progress.Faults);
        if (progress.Second is { } second)
            Write(second);
    }

    /// <summary>Writes the seconds after the load, in which the run waited for the last transactions.</summary>
    public void End(RunResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        foreach (TimelineRow row in result.Timeline.SkipWhile(r => r.Second < _rows))
            Write(row);
    }

    private void Write(TimelineRow row)
    {
        output(new JsonObject
        {
            ["second"] = row.Second,
            ["offeredTps"] = row.OfferedTps,
            ["admittedTps"] = row.AdmittedTps,
            ["committedTps"] = row.CommittedTps,
            ["rejectedTps"] = row.RejectedTps,
            ["finalityP50Ms"] = row.FinalityP50,
            ["finalityP95Ms"] = row.FinalityP95,
            ["finalityP99Ms"] = row.FinalityP99,
            ["inFlight"] = row.InFlight,
            ["seconds"] = row.Seconds,
            ["notFinal"] = row.Unfinished,
            ["faults"] = new JsonArray([.. _faults.Select(f => new JsonObject { ["startMs"] = f.StartMs, ["text"] = f.Text })]),
        });
        _faults.Clear();
        _rows++;
    }
}
