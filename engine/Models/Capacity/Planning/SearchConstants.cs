namespace Aurigraph.Capacity.Planning;

/// <summary>The constants of the search for designs, each with its reason. None of them depends on the target's rate.</summary>
public static class SearchConstants
{
    /// <summary>The least share by which ceilings lie above the target, and limits on finality above its lower bound. A resource that
    /// is always busy has an endless queue.</summary>
    public const double Headroom = 0.05;

    /// <summary>The most designs that one search simulates. A large design takes minutes to confirm.</summary>
    public const int SimulationsMax = 8;

    /// <summary>The most designs that one search checks against samples of the uncertain inputs. The first few usually pass, so this
    /// only ends a search for what no hardware mends.</summary>
    public const int SampledMax = 32;

    /// <summary>The factor on CPU time in the harder simulation of a recommendation: about the error of the predicted CPU time.</summary>
    public const double SlowerCores = 1.15;

    /// <summary>The factor on limits of finality in that simulation. Percentiles differ by a few percent between seeds.</summary>
    public const double TighterFinality = 0.95;

    /// <summary>The design with most headroom may cost this multiple of the cheapest. A guess at what one pays without asking.</summary>
    public const double BudgetShare = 1.25;

    /// <summary>The step between rates that are tried below a target that is out of reach. Few such steps must find a rate.</summary>
    public const double StepDown = 0.75;

    /// <summary>The most of those steps. They reach below half of the first rate.</summary>
    public const int StepsDownMax = 4;

    /// <summary>After a failed simulation, all layouts are sized for this multiple of the load, so that the attempts are not spent on
    /// designs that differ only in a setting. Formulas that fail three times miss something large, so the factor is then squared.</summary>
    internal const double GrowthAfterFailure = 1.08;

    /// <summary>The limit of that factor. Two more attempts narrow such a step to about 15 %.</summary>
    internal const double GrowthStepMax = 1.8;

    /// <summary>The search narrows the gap between a size that failed and one that passed to this factor.</summary>
    public const double SizeResolution = 1.15;

    /// <summary>So many designs may miss the target in their samples before the others are affected. Machines of a list come in large
    /// steps, so one of the first few passes, and the result is then the cheapest of all that do.</summary>
    internal const int FreeRejections = 6;

    /// <summary>After each further one, all layouts are sized for this multiple of the load. Machines that are built from parts differ
    /// by single cores, and hundreds of them would fail alike.</summary>
    internal const double GrowthAfterRejection = 1.04;

    /// <summary>A rejected layout is sized again for this multiple of what it sustained, so that it gets more of what limited it.</summary>
    internal const double NextSize = 1.02;

    /// <summary>How many numbers of validators are listed, from the fewest upwards. More validators only pay by sharing the committed
    /// stream, and each one costs a copy of all transactions.</summary>
    internal const int ValidatorCounts = 4;

    /// <summary>With parts, more admitting containers than this are a last resort. A core costs the same in any machine, so they only
    /// add machines, and the time to size a layout grows with the square of their number.</summary>
    internal const int ManyAdmitting = 10;

    /// <summary>Timers of batches and appends may take this share of the finality that the network leaves. The rest is for queues,
    /// which formulas do not see, and which grow with the batches.</summary>
    internal const double TimerShare = 0.2;

    /// <summary>If finality rules a target out, this multiple of its lower bound is suggested as the limit. A guess at what timers and
    /// queues add.</summary>
    internal const double SuggestedFinality = 2;

    /// <summary>Above so many accounts, a whole checkpoint takes seconds to write, so checkpoints of changes are listed too.</summary>
    internal const double ManyAccounts = 1e8;

    /// <summary>Runtime, caches and buffers may take this share of a container's memory, as in the catalog. The rest is for the
    /// load.</summary>
    internal const double FixedShare = 0.75;

    /// <summary>A container gets at most this multiple of the memory that it needs. The rest of a machine serves the page cache.</summary>
    internal const double SpareMemoryMax = 4;

    /// <summary>Windows hold the bodies of this many seconds. At high rates, collections delay a node for tens of milliseconds.</summary>
    internal const double WindowSeconds = 0.1;

    /// <summary>Write buffers stop growing when a checkpoint holds the transactions of this many seconds, because the simulation that
    /// confirms a design must be able to fill them.</summary>
    internal const double CheckpointSecondsMax = 10;

    /// <summary>The most rounds in which a design gets more of what it lacks. Write buffers take the most, since they only
    /// double.</summary>
    internal const int SizingRoundsMax = 10;

    /// <summary>A round that lowers no overload to this share of itself shows that nothing more can be bought.</summary>
    internal const double Progress = 0.98;

    /// <summary>Containers share cores only on machines with at most so many threads. Larger ones lose little by whole cores.</summary>
    internal const int SharedThreadsMax = 4;

    /// <summary>The least quota of a container that shares cores. A smaller one stops its node for over half of each period.</summary>
    internal const double QuotaMin = 0.5;

    /// <summary>A disk whose syncs take at least so many seconds is taken for a hard disk.</summary>
    internal const double SpinningSyncSeconds = 5e-3;

    /// <summary>The speeds at which volumes are offered are powers of this factor. Finer steps save under a percent of a bill.</summary>
    internal const double VolumeStep = 1.2;

    /// <summary>Volumes are offered with up to this multiple of the speed that a load needs, because threads wait for them.</summary>
    internal const double VolumeSpeedMax = 12;

    /// <summary>The most offers that are checked against the ceilings for one kind of host. Each differs in what the others lacked, so
    /// this only ends a search for what no machine mends.</summary>
    internal const int OffersTriedMax = 16;

    /// <summary>The most threads that contracts are planned for. Twice as many is the limit of <c>node.applyParallelism</c>.</summary>
    internal const int ContractThreadsMax = 512;

    /// <summary>A gateway gets cores for this multiple of the load, because its costs are guesses.</summary>
    internal const double GatewayReserve = 2;

    /// <summary>How many of the layouts that came closest to a target are tried for lower rates. The others lack more at any
    /// rate.</summary>
    internal const int ClosestLayouts = 12;

    /// <summary>The highest rate that can be reached is found to within this factor, which is less than the model's error.</summary>
    public const double RateResolution = 1.08;

    /// <summary>The numbers of admitting containers in each site. Above eight, one more changes the size of the others little.</summary>
    internal static IReadOnlyList<int> AdmittingCounts { get; } = [1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 16, 24, 32];
}
