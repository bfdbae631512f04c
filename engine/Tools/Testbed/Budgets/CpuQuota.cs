namespace Aurigraph.Testbed.Budgets;

/// <summary>The CPU time that a control group may use in each period (Linux: Documentation/scheduler/sched-bwc.rst). More cores never give
/// a smaller share, which version 1 requires of a group and the groups within it.</summary>
/// <param name="Microseconds">The CPU time.</param>
/// <param name="PeriodMicroseconds">The period.</param>
internal readonly record struct CpuQuota(long Microseconds, long PeriodMicroseconds)
{
    /// <summary>The smallest share of a core that the kernel can enforce. A smaller one is raised to this.</summary>
    public const double CoresMin = (double)MicrosecondsMin / PeriodMax;

    private const long MicrosecondsMin = 1_000;
    private const long UsualPeriod = 100_000;
    private const long PeriodMax = 1_000_000;

    /// <summary>The kernel enforces quotas at the ticks of its timer, which are up to this far apart.</summary>
    private const long Tick = 4_000;

    /// <summary>Each core takes a quota in slices of 5 ms. With a single slice, the threads on one core would starve all others.</summary>
    private const long SharedSlices = 20_000;

    /// <summary>The quota that Docker and systemd would set; at least a hundredth of a core.</summary>
    public static CpuQuota Usual(double cores) => In(UsualPeriod, cores);

    /// <summary>The quota of an emulated container or host. A small one gets a longer period, but no longer than the usual period of the
    /// design would last in slow motion.</summary>
    /// <param name="cores">Its budget, in cores of this machine.</param>
    /// <param name="slowdown">The slowdown of the run; at least 1.</param>
    public static CpuQuota OfGroup(double cores, double slowdown) =>
        In((long)Math.Clamp(PeriodFor(SharedSlices, cores), UsualPeriod, UsualPeriod * slowdown), cores);

    /// <summary>The quota of a single thread. Its period is as short as possible, because a thread runs at full speed within it.</summary>
    public static CpuQuota OfThread(double cores) => In(PeriodFor(Tick, cores), cores);

    private static long PeriodFor(long microseconds, double cores) => (long)Math.Min(Math.Ceiling(microseconds / cores), PeriodMax);

    private static CpuQuota In(long period, double cores) => new(Math.Max(MicrosecondsMin, (long)Math.Round(cores * period)), period);
}
