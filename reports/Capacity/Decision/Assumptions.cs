using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>Says what the figures of a study assume: the hardware, the workload, and which of that is only a guess.</summary>
internal static class Assumptions
{
    private const int GuessesMax = 3;
    private const string SchemeKey = "crypto.scheme";

    /// <summary>The hardware and the guesses that decide the figures, for the first screen.</summary>
    public static string Deciding(StudyView view, ScenarioView scenario)
    {
        ExperimentDefinition design = scenario.Capacity.Experiment;
        string[] assumed =
        [
            .. CoreWords.Of(design), .. Disks(design), $"{NumberFormat.Short(design.Workload.Accounts.Count)} accounts",
            Signatures(design.Crypto.Scheme),
            .. HasTestClients(design) ? ["cheap test clients"] : Array.Empty<string>(),
        ];
        string guessed = Guessed(scenario.Capacity) is [_, ..] guesses ? $" We guessed {LoadWords.List(guesses)}." : "";
        string cut = view.Study.Cases.Any(row => row is { AsDocumented: not null, Tps: 0 })
            ? " The owners’ caches do not fit, so we cut them, and we use RocksDB in place of their LevelDB." : "";
        return $"They assume {LoadWords.List(assumed)}.{guessed}{cut}";
    }

    /// <summary>The workload from which the cases differ, as sentences.</summary>
    public static string Workload(ExperimentDefinition scenario)
    {
        Workload load = scenario.Workload;
        string[] choices =
            [$"transactions of {NumberFormat.Bytes(load.MeanSize.Bytes)}", WorkloadWords.Contracts(load), WorkloadWords.Queries(load)];
        string clients = scenario.Costs is not { Node.IsStated: true, Software: null } ? ""
            : HasTestClients(scenario) ? " Clients use a cheap test protocol; HTTP and gRPC take more CPU time."
            : $" {ClientWords.Of(load)}";
        string reads = scenario.Storage is { Engine: StateEngine.RocksDb, IsOnDisk: true }
            ? " Balances that are not cached are read directly from the disk, as in RocksDB." : "";
        return $"Without a change, there are {LoadWords.List(choices)}.{clients}{reads}";
    }

    /// <summary>"Ed25519 signatures". The owners' documents know ML-DSA by its earlier name.</summary>
    public static string Signatures(SignatureScheme scheme) => scheme switch
    {
        SignatureScheme.None => "no signatures",
        SignatureScheme.Ed25519 or SignatureScheme.EcdsaP256 => $"{OrderWords.Scheme(scheme)} signatures",
        _ => $"quantum-safe {OrderWords.Scheme(scheme)} (Dilithium) signatures",
    };

    private static bool HasTestClients(ExperimentDefinition scenario) =>
        scenario is { Costs: { Node.IsStated: true, Software: null }, Workload.Protocol: ClientProtocol.Driver };

    /// <summary>Empty if the containers have disks of different speeds.</summary>
    private static IEnumerable<string> Disks(ExperimentDefinition design)
    {
        Deployment placed = design.Deployment;
        DiskModel[] disks = [.. placed.Containers.Select(c => DiskModel.Of(design.Costs, c.Volume ?? placed.HostOf(c)?.Disk)).Distinct()];
        return disks is not [{ Writes.IsUnlimited: false } disk] ? []
            : [NamedDisk.All.FirstOrDefault(named => named.Resembles(disk))?.Words
                ?? $"disks of {NumberFormat.ByteRate(disk.Writes.BytesPerSecond)}"
                    + (double.IsFinite(disk.ReadIops) ? $" with {NumberFormat.Count(disk.ReadIops)} reads a second" : "")];
    }

    /// <summary>The guessed inputs that explain much of the variance. Disks and signatures always count, because one of them limits
    /// nearly every design.</summary>
    private static string[] Guessed(ScenarioCapacity scenario)
    {
        if (scenario.Drawn is not { } drawn)
            return [];
        IReadOnlyList<InputSensitivity> deciding = drawn.Deciding(GuessesMax);
        return
        [
            .. drawn.Inputs.Where(one => deciding.Contains(one) || UnknownCosts.IsOfDisk(one.Input.Path) || one.Input.Path == SchemeKey)
                .Select(one => one.Input).Where(input => input.IsGuess).Select(Topic).Distinct(),
        ];
    }

    private static string Topic(UncertainInput input) => input.Path switch
    {
        SchemeKey or "crypto.verify" => "the signatures",
        "workload.accounts.count" => "the accounts",
        var path => UnknownCosts.IsOfDisk(path) ? "the disks" : $"the {CapacityWords.Input(input)}",
    };
}
