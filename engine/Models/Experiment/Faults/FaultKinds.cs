namespace Aurigraph.Experiment.Faults;

/// <summary>The table of fault kinds. The page docs/internals/extending.md lists the steps for a new one.</summary>
public static class FaultKinds
{
    /// <summary>Reads a fault of each kind from a scenario. Documentation and JSON Schema list the kinds in this order.</summary>
    public static IReadOnlyList<Func<IFaultFields, Fault>> All { get; } =
    [
        CrashFault.Read,
        RestartFault.Read,
        PartitionFault.Read,
        IsolateFault.Read,
        SlowFault.Read,
        PauseFault.Read,
        StallFault.Read,
        DiskErrorFault.Read,
        ClockFault.Read,
        MemoryFault.Read,
        LinkFault.Read,
        ResetFault.Read,
        DuplicateFault.Read,
        JoinFault.Read,
        LeaveFault.Read,
        TransferFault.Read,
    ];
}

/// <summary>How a world injects each kind of fault. The simulation and live runs implement it, so neither compiles without a method for
/// every kind.</summary>
/// <typeparam name="TApplier">Injects one fault.</typeparam>
public interface IFaultAppliers<out TApplier>
{
    /// <summary>Returns what injects a crash.</summary>
    TApplier For(CrashFault fault);

    /// <summary>Returns what injects a restart.</summary>
    TApplier For(RestartFault fault);

    /// <summary>Returns what injects a partition.</summary>
    TApplier For(PartitionFault fault);

    /// <summary>Returns what cuts off a target.</summary>
    TApplier For(IsolateFault fault);

    /// <summary>Returns what slows down a target.</summary>
    TApplier For(SlowFault fault);

    /// <summary>Returns what freezes the process of a target.</summary>
    TApplier For(PauseFault fault);

    /// <summary>Returns what makes the disk of a target hang.</summary>
    TApplier For(StallFault fault);

    /// <summary>Returns what makes disk requests of a target fail.</summary>
    TApplier For(DiskErrorFault fault);

    /// <summary>Returns what changes the clock of a target.</summary>
    TApplier For(ClockFault fault);

    /// <summary>Returns what takes memory from a target.</summary>
    TApplier For(MemoryFault fault);

    /// <summary>Returns what breaks connections.</summary>
    TApplier For(ResetFault fault);

    /// <summary>Returns what repeats messages.</summary>
    TApplier For(DuplicateFault fault);

    /// <summary>Returns what makes the leader hand over.</summary>
    TApplier For(TransferFault fault);

    /// <summary>Returns what degrades a link.</summary>
    TApplier For(LinkFault fault);

    /// <summary>Returns what makes a validator join.</summary>
    TApplier For(JoinFault fault);

    /// <summary>Returns what makes a validator leave.</summary>
    TApplier For(LeaveFault fault);
}
