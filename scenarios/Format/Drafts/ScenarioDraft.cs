using System.Globalization;
using System.Text;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>A new scenario for the servers of a user.</summary>
/// <param name="Name">Its name: lower-case letters, digits and hyphens.</param>
/// <param name="Containers">The containers; at least one with validators and one with business nodes.</param>
/// <param name="Rate">Offered load, transactions per second.</param>
public sealed record ScenarioDraft(string Name, IReadOnlyList<ContainerDraft> Containers, double Rate)
{
    /// <summary>The percentile of finality that is limited unless the user names another.</summary>
    public const string UsualPercentile = "p95";

    /// <summary>The network, as a name from the catalog; null if the settings hold one.</summary>
    public string? Network { get; init; } = "lan-10g";

    /// <summary>What the user should know about the draft; each becomes a comment.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>The options with which <c>plan</c> finds hardware for it; null if none suggest themselves.</summary>
    public string? PlanOptions { get; init; }

    /// <summary>Whether the user has stated no hardware, so that <c>plan</c> is to find it with <see cref="PlanOptions"/>.</summary>
    public bool IsHardwareOpen { get; init; }

    /// <inheritdoc cref="Needs.Values"/>
    public StoredValues? Values { get; init; }

    /// <summary>The hosts, each as YAML on one line.</summary>
    internal IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>The limit of the <see cref="Percentile"/> of finality.</summary>
    internal Duration Finality { get; init; } = Duration.FromMilliseconds(200);

    /// <inheritdoc cref="Needs.Percentile"/>
    internal string Percentile { get; init; } = UsualPercentile;

    /// <inheritdoc cref="Needs.TransactionSize"/>
    internal ByteCount? TransactionSize { get; init; }

    /// <inheritdoc cref="Needs.Accounts"/>
    internal long? Accounts { get; init; }

    /// <inheritdoc cref="Needs.Contract"/>
    internal Duration? Contract { get; init; }

    /// <inheritdoc cref="Needs.Queries"/>
    internal double? Queries { get; init; }

    /// <inheritdoc cref="Needs.Retention"/>
    internal Duration? Retention { get; init; }

    /// <inheritdoc cref="Needs.Clients"/>
    internal string? Clients { get; init; }

    /// <summary>Further sections of the scenario, as YAML.</summary>
    internal string Settings { get; init; } = "";

    /// <summary>Further keys of the deployment of a rollout, as YAML; null if the draft is not of a rollout.</summary>
    internal string? DeploymentKeys { get; init; }

    /// <summary>The role that admits transactions.</summary>
    internal NodeRole SubmitTo { get; init; } = NodeRole.Business;

    /// <summary>Time for the first election.</summary>
    internal int WarmupSeconds { get; init; } = 2;

    /// <summary>A valid name for the scenario in a file.</summary>
    public static string NameFor(string path)
    {
        string name = string.Concat(Path.GetFileNameWithoutExtension(path).ToLowerInvariant()
            .Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-')).Trim('-');
        return name.Length is 0 or > 50 ? "scenario" : name;
    }

    /// <summary>The scenario as YAML, with a comment on each part.</summary>
    /// <param name="path">The file, for the commands in the comments.</param>
    public string Text(string path = "FILE")
    {
        string file = CommentText.Of(path), warmup = $"{WarmupSeconds}s";
        StringBuilder text = new();
        text.Append(CultureInfo.InvariantCulture, $"""
            # Run it:              {ProgramName.Text} run {file}
            # Find its limit:      {ProgramName.Text} capacity {file}
            # All keys:            {ProgramName.Text} schema

            """);
        if (PlanOptions is not null)
            text.Append($"# Find what it takes:  {ProgramName.Text} plan {file} {PlanOptions} --out designs\n");
        foreach (string remark in Remarks)
            text.Append("# ").Append(CommentText.Of(remark)).Append('\n');
        text.Append(CultureInfo.InvariantCulture, $$"""
            schema: aurigraph.sim/1
            name: {{Name}}
            description: My first network

            warmup: {{warmup,-15}} # run, but not measured
            duration: 10s           # measured
            drain: 5s               # the load stops; the run ends when nothing is in flight

            # Validators order transactions; business nodes admit them; slim nodes archive them.
            deployment:
              containers:

            """);
        foreach (ContainerDraft container in Containers)
            text.Append("    ").Append(container.Line).Append('\n');
        if (Hosts.Count > 0)
            text.Append("  hosts:  # add `disk` and `nic`, or they are guessed; with two threads to a core, add `smtYield: 0.6`\n");
        foreach (string host in Hosts)
            text.Append("    - ").Append(host).Append('\n');
        foreach (string line in DeploymentKeys?.Split('\n', StringSplitOptions.RemoveEmptyEntries) ?? [])
            text.Append("  ").Append(line).Append('\n');
        if (Network is not null)
            text.Append($"\nnetwork: {Network,-15} # `{ProgramName.Text} list` shows others, for example wan-3-regions\n");
        text.Append(Settings.Length > 0 ? "\n" + Settings : "").Append(DeploymentKeys is null ? Storage() : "");
        text.Append($"\ncosts: {ReferenceTables.Measured}  # an AMD EPYC; `{ProgramName.Text} calibrate` measures one of yours\n");
        if (Contract is not null)
            text.Append("\nnode: { applyParallelism: 8 }  # the most threads for contracts; a node uses no more than it has cores\n");
        string queries = Queries is null ? "" : FormattableString.Invariant($"\n  queries: {{ perTransaction: {Queries:0.######} }}");
        string submitTo = SubmitTo == NodeRole.Business ? "" : $"\n  submitTo: {SubmitTo.ToString().ToLowerInvariant()}";
        string accounts = Accounts is null ? "" : $"\n  accounts: {{ count: {Accounts} }}";
        text.Append(CultureInfo.InvariantCulture, $$"""

            workload:{{submitTo}}{{accounts}}{{Mix()}}{{queries}}
              transactionSize: {{TransactionSize?.ToString() ?? "250B"}} # without signature
              client: { protocol: {{Clients ?? "grpc-batch"}} }  # how your clients submit; http and grpc cost far more at high rates
              stages:
                - { rate: {{Rate:0.##}}/s, for: rest }

            # The command fails with exit code 3 if one of these does not hold.
            thresholds:
              - lost == 0
              - committedTps >= {{Rate * 0.95:0.##}}
              - finality.{{Percentile}} < {{Finality}}

            # Try what breaks it: uncomment these lines.
            # faults:
            #   - { at: 5s, crash: leader, restartAfter: 2s }

            """);
        return text.ToString().ReplaceLineEndings("\n");
    }

    /// <summary>The keys of the workload that say what a transaction does; empty for plain transfers.</summary>
    private string Mix()
    {
        if (Values is null)
        {
            return Contract is null ? "" : "\n  mix:  # add your other kinds; if many change one account, say so with `hot`"
                + $"\n    - {{ name: contract, share: 100%, cpu: {Contract}, reads: 0, writes: 2 }}";
        }
        // Without a size of its own, a transaction grows to carry its value.
        string size = TransactionSize is null ? "" : $", size: {TransactionSize}";
        string cpu = Contract is null ? "" : $", cpu: {Contract}";
        return $"\n  records: {{ existing: {Values.Count} }}  # your values; an account holds only a balance"
            + "\n  mix:  # add your other kinds; `records` also takes `reads`, `creates` and `deletes`"
            + $"\n    - {{ name: update, share: 100%{size}{cpu}, writes: 0, records: {{ changes: 1, size: {Values.Size} }} }}";
    }

    /// <summary>Small containers get smaller caches; by default, a process needs 0.5 GB before its first transaction.</summary>
    private string Storage()
    {
        long smallest = Containers.Min(c => c.Memory.Bytes) / 1_000_000;
        bool isSmall = smallest < 1_000;
        List<(string Keys, string Why)> parts = [];
        if (isSmall)
        {
            parts.Add((FormattableString.Invariant($"cache: {Math.Max(4, smallest / 8)}MB, writeBuffer: {Math.Max(2, smallest / 32)}MB"),
                "A guess for containers that state none of their own: the containers are small, so their caches are, too."));
        }
        if (Retention is { } kept)
            parts.Add(($"retention: {(kept.Seconds % 86_400 == 0 ? $"{kept.Seconds / 86_400}d" : kept)}", "Archives delete older data."));
        string comments = string.Concat(parts.Select(part => $"# {part.Why}\n"));
        string storage = parts.Count == 0 ? "" : $"\n{comments}storage: {{ {string.Join(", ", parts.Select(part => part.Keys))} }}\n";
        return isSmall ? storage + "node: { threads: 64 }\n" : storage;
    }
}
