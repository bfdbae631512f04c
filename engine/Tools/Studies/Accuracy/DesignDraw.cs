using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Draws the designs of a ledger. Each choice is dealt from a shuffled deck of its values, so a few designs cover every range,
/// and a design does not depend on how many follow. Each kind of design has decks of its own.</summary>
public sealed class DesignDraw
{
    /// <summary>The highest share of its highest rate that a design without an overload is offered.</summary>
    public const double ShareMax = 0.7;

    private const double ShareMin = 0.001;
    private const double OverloadShare = 2;
    private const int Strata = 6;

    /// <summary>Each round has a lightly loaded design, a busy one, an overloaded device and overloaded cores.</summary>
    private const int Kinds = 4;

    /// <summary>More validators always share a process, so that a design fits a small machine.</summary>
    private const int ValidatorProcessesMax = 5;

    private readonly SeededGenerator _decks;
    private readonly int _turn;

    private DesignDraw(SeededGenerator decks, int turn) => (_decks, _turn) = (decks, turn);

    /// <summary>A design of a seed.</summary>
    /// <param name="seed">The seed.</param>
    /// <param name="number">Its place in the ledger, from 1.</param>
    public static DrawnDesign Of(ulong seed, int number)
    {
        (int round, int place) = Math.DivRem(number - 1, Kinds);
        DesignDraw draw = new(new SeededGenerator(seed).Derive("designs", place), round);
        return place switch
        {
            0 => draw.Design(number, isOverloaded: false),
            1 => draw.Busy(draw.Design(number, isOverloaded: false)),
            2 => draw.WithSlowDevice(draw.Design(number, isOverloaded: true)),
            _ => draw.WithFullCores(draw.Design(number, isOverloaded: true)),
        };
    }

    /// <summary>Like <see cref="Of"/>, with a mix of transfers, contracts and documents. Every second design has an overload.</summary>
    public static DrawnDesign WithMix(ulong seed, int number)
    {
        bool isOverloaded = number % 2 == 0;
        DesignDraw draw = new(new SeededGenerator(seed).Derive(isOverloaded ? "overloaded mixes" : "mixes"), (number - 1) / 2);
        return draw.Design(number, isOverloaded) with { Mix = draw.Mix(), Threads = draw.Deal("threads", [1, 2]) };
    }

    /// <summary>A design whose load has records, from half to twenty times as many as its cache holds. It overloads an emulated
    /// disk.</summary>
    public static DrawnDesign WithRecords(ulong seed, int number)
    {
        DesignDraw draw = new(new SeededGenerator(seed).Derive("records"), number - 1);
        int cacheMb = draw.Deal("record cache", [8, 16]), bytes = draw.Deal("record size", [200, 1_000, 1_000, 4_000]);
        return Frugal(draw.Design(number, isOverloaded: true)) with
        {
            Validators = draw.Deal("record validators", [1, 3]),
            SharesProcess = false,
            Business = 1,
            Slim = 0,
            Protocol = ClientProtocol.Driver,
            Limit = DrawnLimit.DiskWrites,
            Budget = draw.LogUniform("writes", 6, 16),
            CacheMb = cacheMb,
            WriteBufferMb = 8,
            Mix = draw.RecordMix(bytes),
            Records = new DrawnRecords((int)(draw.LogUniform("state", 0.5, 20) * cacheMb * 1e6 / bytes),
                draw.Deal("skew", [0, 0, 0.99]), (int)draw.LogUniform("reads", 1_000, 3_000)),
        };
    }

    /// <summary>The highest rates need all of these at once, which separate decks would hardly ever deal.</summary>
    private static DrawnDesign Fastest(DrawnDesign design) =>
        design with { IsSigned = false, IsOnDisk = false, HasWholeCheckpoints = true, Accounts = 1_000_000 };

    /// <summary>Leaves the machine's cores room to spare, so that they do not become the limit first.</summary>
    private static DrawnDesign Frugal(DrawnDesign design) => design with
    {
        Protocol = design.Protocol is ClientProtocol.Driver or ClientProtocol.Http ? ClientProtocol.Driver : ClientProtocol.GrpcBatch,
        BatchDelayMs = design.BatchDelayMs + 20,
        IsSigned = false,
        IsOnDisk = false,
        HasWholeCheckpoints = false,
        Accounts = 30_000,
    };

    /// <summary>The driver could not sign enough with ML-DSA.</summary>
    private DrawnDesign Busy(DrawnDesign design) => design with { Use = LogUniform("use", 0.63, 0.82), IsPostQuantum = false };

    private DrawnDesign WithSlowDevice(DrawnDesign design)
    {
        DrawnDesign frugal = Frugal(design) with { Limit = Deal("limit", [DrawnLimit.DiskReads, DrawnLimit.DiskWrites, DrawnLimit.Nic]) };
        return frugal.Limit switch
        {
            DrawnLimit.DiskReads => frugal with { Budget = LogUniform("reads", 500, 2_000), IsOnDisk = true, Accounts = 500_000 },
            DrawnLimit.DiskWrites => frugal with { Budget = LogUniform("writes", 3, 8), TransactionBytes = 600 },
            // The requests of other clients would pass the NIC only in the simulation.
            _ => frugal with { Budget = LogUniform("nic", 10, 40), Protocol = ClientProtocol.Driver },
        };
    }

    private DrawnDesign WithFullCores(DrawnDesign drawn)
    {
        DrawnLimit[] limits = [.. Enumerable.Repeat(DrawnLimit.Machine, 4), DrawnLimit.Quota, DrawnLimit.Thread];
        DrawnDesign design = drawn with { Limit = Deal("limit", limits) };
        return design.Limit switch
        {
            DrawnLimit.Quota => design with { Budget = LogUniform("cores", 0.4, 0.7), IsSigned = true },
            DrawnLimit.Thread => Frugal(design) with { IsSigned = true },
            _ => !design.Protocol.Polls() && Deal("speed", [true, false, false]) ? Fastest(design) : design,
        };
    }

    private DrawnDesign Design(int number, bool isOverloaded)
    {
        int validators = Deal("validators", [1, 3, 3, 4, 5, 7]);
        bool isOnDisk = Deal("state", [true, false]);
        bool isWhole = !isOnDisk && Deal("checkpoints", [true, false]);
        return new DrawnDesign
        {
            Number = number,
            Validators = validators,
            SharesProcess = Deal("processes", [true, false]) || validators > ValidatorProcessesMax,
            Business = Deal("business", [1, 1, 2]),
            Slim = Deal("slim", [0, 0, 1, 3]),
            BatchDelayMs = (int)Math.Round(LogUniform("delay", 5, 60)),
            HeartbeatMs = Deal("heartbeat", [50, 100, 200]),
            // The driver could not offer an overload of large transactions.
            TransactionBytes = isOverloaded ? Deal("size", [128, 250]) : Deal("size", [128, 250, 600, 1500]),
            IsSigned = Deal("signatures", [true, false]),
            // The driver signs with ML-DSA more slowly than nodes check, so it could not overload them.
            IsPostQuantum = !isOverloaded && Deal("scheme", [true, false, false]),
            Protocol = Deal("protocol", Enum.GetValues<ClientProtocol>()),
            IsThroughLeader = Deal("dissemination", [true, false]),
            Limit = Deal("quota", [false, false, false, false, true]) ? DrawnLimit.Quota : DrawnLimit.Machine,
            Budget = 0.7,
            IsOnDisk = isOnDisk,
            HasWholeCheckpoints = isWhole,
            Accounts = isWhole ? Deal("many accounts", [1_000_000, 2_000_000]) : Deal("accounts", [30_000, 100_000, 300_000]),
            CacheMb = Deal("cache", [8, 32]),
            WriteBufferMb = Deal("write buffer", [8, 16, 64]),
            LatencyMs = isOverloaded ? 0 : Deal("latency", [0, 0, 0, 0, 2, 5]),
            LoadShare = isOverloaded ? OverloadShare : LogUniform("load", ShareMin, ShareMax),
        };
    }

    private string[] Mix()
    {
        (int contracts, int documents) = (Deal("contracts", [20, 50, 90]), Deal("documents", [1, 2, 5]));
        string hot = Deal("hot", ["none", "none", "{ accounts: 10, share: 30% }", "{ accounts: 1, share: 60% }"]);
        return
        [
            $"{{ name: transfer, share: {100 - contracts - documents}% }}",
            $"{{ name: contract, share: {contracts}%, size: {Deal("contract size", [200, 600])}B, cpu: {LogUniform("cpu", 5, 500):0}us, "
                + $"reads: {Deal("reads", [0, 1, 3, 6])}, writes: {Deal("writes", [1, 2, 2, 4])}, hot: {hot} }}",
            $"{{ name: document, share: {documents}%, size: {Deal("document size", [2, 6, 12])}KB }}",
        ];
    }

    private string[] RecordMix(int bytes)
    {
        (int reads, int changes, int creates) = Deal("record shares", [(50, 50, 0), (95, 5, 0), (0, 100, 0), (40, 30, 30), (10, 0, 90)]);
        (string Use, int Share)[] kinds = [("reads", reads), ("changes", changes), ("creates", creates)];
        return [.. kinds.Where(kind => kind.Share > 0)
            .Select(kind => $"{{ name: {kind.Use}, share: {kind.Share}%, writes: 0, records: {{ {kind.Use}: 1, size: {bytes}B }} }}")];
    }

    private T Deal<T>(string choice, T[] deck)
    {
        SeededGenerator shuffle = _decks.Derive(choice, _turn / deck.Length);
        return deck.OrderBy(_ => shuffle.NextUInt64()).ToArray()[_turn % deck.Length];
    }

    private double LogUniform(string choice, double low, double high)
    {
        int stratum = Deal<int>(choice, [.. Enumerable.Range(0, Strata)]);
        double place = (stratum + _decks.Derive($"{choice} within", _turn).NextDouble()) / Strata;
        return low * DeterministicMath.Pow(high / low, place);
    }
}
