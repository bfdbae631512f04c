using Aurigraph.Benchmarks.Crashes;

namespace Aurigraph.Benchmarks.Etcd;

/// <summary>The options of the comparison with etcd.</summary>
internal sealed record EtcdSettings(string Program, string Folder, string[] Options)
{
    /// <summary>The load comes in stages of this length.</summary>
    public const int StageSeconds = 20;

    /// <summary>Finality is measured from this second of a stage to its end.</summary>
    public const int WarmupSeconds = 15;

    /// <summary>etcd's default, which both sides use.</summary>
    public const int HeartbeatMs = 100;

    /// <summary>etcd's default, which both sides use.</summary>
    public const int ElectionTimeoutMs = 1_000;

    /// <summary>Bytes of a transaction with its signature, and of a value in etcd.</summary>
    public const int TransactionBytes = 250 + 64;

    /// <summary>Number of accounts, and of keys in etcd.</summary>
    public const int Accounts = 100_000;

    /// <summary>Puts are counted from this second of a stage to its end.</summary>
    public const int PutWarmupSeconds = 8;

    /// <summary>The names of all options. Each takes a value.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        "--seconds", "--idle", "--rate", "--batch", "--sides", "--etcd", "--environment", "--set", "--puts", "--open", "--rounds", "--keys",
        "--value", "--memory",
    ];

    /// <summary>Number of stages of load.</summary>
    public int Stages => (StudyOptions.Number(Options, "--seconds", 80) + StageSeconds - 1) / StageSeconds;

    /// <summary>How long idle members are measured; 0 for not at all.</summary>
    public int IdleSeconds => StudyOptions.Number(Options, "--idle", 10);

    /// <summary>Transactions per second.</summary>
    public int Rate => StudyOptions.Number(Options, "--rate", 185);

    /// <summary>Most transactions in an entry of our log.</summary>
    public int BatchMax => StudyOptions.Number(Options, "--batch", 1);

    /// <summary>The puts in each entry of both logs; 0 to compare CPU times at a fixed rate instead.</summary>
    public int Puts => StudyOptions.Number(Options, "--puts", 0);

    /// <summary>The batches of puts that clients keep under way.</summary>
    public int OpenBatches => StudyOptions.Number(Options, "--open", 32);

    /// <summary>The keys that both sides have before the puts are measured, and among which the puts draw.</summary>
    public int Keys => StudyOptions.Number(Options, "--keys", Accounts);

    /// <summary>Bytes of the value of a put.</summary>
    public int PutBytes => StudyOptions.Number(Options, "--value", 1_000);

    /// <summary>The memory of each member while puts are measured, with its page cache, in megabytes.</summary>
    public int MemoryMb => StudyOptions.Number(Options, "--memory", 2_000);

    /// <summary>How often each side is saturated with puts.</summary>
    public int Rounds => StudyOptions.Number(Options, "--rounds", 3);

    /// <summary>The executable of etcd: a path, or a name on the PATH.</summary>
    public string Etcd => Text("--etcd") ?? "etcd";

    /// <summary>A file with lines <c>NAME=VALUE</c>: the environment of a build whose runtime settings differ from this one's.</summary>
    public string? EnvironmentFile => Text("--environment");

    /// <summary>The options <c>--set</c> with their values, for the nodes and their driver.</summary>
    public IEnumerable<string> Overrides => Options.Chunk(2).Where(option => option[0] == "--set").SelectMany(option => option);

    /// <summary>Whether a side, <c>node</c> or <c>etcd</c>, is measured.</summary>
    public bool Has(string side) => Text("--sides")?.Split(',').Contains(side) ?? true;

    private string? Text(string name) => Array.IndexOf(Options, name) is var at and >= 0 ? Options[at + 1] : null;
}
