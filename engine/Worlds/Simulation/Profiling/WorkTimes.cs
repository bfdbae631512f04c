using Aurigraph.Measurement.Profiles;

namespace Aurigraph.Simulation.Profiling;

/// <summary>The time that a resource has spent on each kind of work, in nanoseconds.</summary>
internal sealed class WorkTimes
{
    private readonly double[] _nanoseconds = new double[(int)WorkKind.Stream + 1];

    public double Total => _nanoseconds.Sum();

    public ref double this[WorkKind work] => ref _nanoseconds[(int)work];

    /// <summary>Adds other times, multiplied by a factor, and returns this object.</summary>
    public WorkTimes Add(WorkTimes other, double factor = 1)
    {
        for (int i = 0; i < _nanoseconds.Length; i++)
            _nanoseconds[i] += factor * other._nanoseconds[i];
        return this;
    }

    /// <summary>The kinds that took any time, the largest first.</summary>
    public IReadOnlyList<WorkShare> Shares()
    {
        List<WorkShare> shares = [];
        for (int i = 0; i < _nanoseconds.Length; i++)
        {
            if (_nanoseconds[i] >= 1)
                shares.Add(new WorkShare((WorkKind)i, _nanoseconds[i]));
        }
        double total = shares.Sum(use => use.Share);
        return [.. shares.Select(use => use with { Share = use.Share / total }).OrderByDescending(use => use.Share)];
    }
}
