using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Puts a recommendation into words. Clauses have no full stop, and are empty if there is nothing to say.</summary>
public static class OrderWords
{
    /// <summary>What a bill buys, with its total.</summary>
    public static string Purchase(Bill bill)
    {
        BilledMachine[] bought = [.. bill.Lines.Where(l => l is { Kind: BillKind.Machine, Price: not null }).Select(l => l.Machine)];
        double disks = bill.Lines.Where(l => l.Kind == BillKind.Storage && bought.Contains(l.Machine)).Sum(l => l.Bytes);
        return bought.Length == 0 ? "your own servers" + (bill.Total > 0 ? $", with traffic for {Total(bill)}" : "")
            : $"{Counted.Of(bought.Length, "machine")} with {NumberFormat.DiskSize(disks)} of disks, for {Total(bill)}";
    }

    internal static string Total(Bill bill) => $"{NumberFormat.Count(bill.Total)} {bill.Currency} a month";

    internal static string Headline(Order order, PlanRules rules)
    {
        (Bill bill, string rate) = (order.Design.Bill, DesignWords.Rate(order.Design.Target.Tps));
        if (!order.Qualifies)
            return $"No design qualifies for {rate}. The nearest takes {Purchase(bill)}, but {order.Shortfall}.";
        string verb = bill.Lines.Any(l => l is { Kind: BillKind.Machine, Price: not null }) ? "Order" : "Order nothing, and use";
        string loss = rules.Survive is { } unit ? $", also after the loss of any one {Tolerance.Word(unit)}" : "";
        string claim = order.Design.Trial is null ? "By calculation, that carries" : "That carries";
        return $"{verb} {Purchase(bill)}. {claim} {rate}{loss}.";
    }

    internal static string Split(Bill bill) => $"machines {NumberFormat.Count(bill.PriceOf(BillKind.Machine))}, disks "
        + $"{NumberFormat.Count(bill.PriceOf(BillKind.Storage))} (for {NumberFormat.Span(bill.Horizon.Seconds)})"
        + (bill.Lines.Any(line => line is { Kind: BillKind.Traffic, Price: not null })
            ? $", traffic {NumberFormat.Count(bill.PriceOf(BillKind.Traffic))}" : "");

    internal static string Margin(Order order)
    {
        Assurance sure = order.Assurance;
        string safe = double.IsFinite(sure.SafeTps) ? $", and in {sure.Needed} it sustains at least {DesignWords.Rate(sure.SafeTps)}" : "";
        string drawn = order.Design.HighestTps is null ? "the uncertain inputs" : "uncertain costs and the model's error";
        return $"the design meets the target in {sure.Held} of {sure.Rates.Count} random samples of {drawn}{safe}";
    }

    internal static string Limit(Order order) => order.Obstacle is { } limit ? $"{limit.Resource}: {limit.Formula}" : "";

    internal static string Simulation(Order order)
    {
        if (order.Design.Trial is not { } trial)
            return $"not run; by calculation, no resource is more than {NumberFormat.Percent(order.Assurance.Utilisation)} busy";
        string gap = trial.WorstLoss is { GapMs: > 0 } worst ? $"; a loss stops commits for {NumberFormat.Elapsed(worst.GapMs)}" : "";
        return $"{NumberFormat.Count(trial.Result.Throughput.CommittedTps)}/s at p95 {NumberFormat.Milliseconds(trial.Result.Finality.P95)}"
            + $"; busiest: {trial.Busiest.Name} of {trial.Busiest.Where}, {NumberFormat.Percent(trial.Busiest.Utilisation)}{gap}";
    }

    /// <summary>The choices of the user for which it was planned.</summary>
    internal static string Assumed(Plan design)
    {
        ExperimentDefinition e = design.Experiment;
        string checker = e.Crypto.Verify == VerifyAt.Ingress ? "checked once" : "checked by validators";
        string archives = (e.Deployment.Containers.Any(DiskFootprint.Archives), e.Storage.Retention) switch
        {
            (false, _) => "no archive",
            (_, { } kept) when kept <= design.Bill.Horizon => $"archives keep {NumberFormat.Span(kept.Seconds)}",
            _ => $"archives outgrow the plan after {NumberFormat.Span(design.Bill.Horizon.Seconds)} (see storage.retention)",
        };
        return $"{NumberFormat.Short(e.Workload.Accounts.Count)} accounts, transactions of {e.Workload.TransactionSize}, "
            + $"{(e.Crypto.Scheme == SignatureScheme.None ? "no signatures" : $"{Scheme(e.Crypto.Scheme)} {checker}")}; {archives}";
    }

    /// <summary>What nobody has measured.</summary>
    internal static string Guessed(Plan design)
    {
        IEnumerable<string> figures = design.Ranges.Where(range => range.IsGuess)
            .GroupBy(range => range.Item, range => range.Figure).Select(item => $"{string.Join(", ", item.Distinct())} of {item.Key}");
        bool lacksDisk = design.Bill.Lines
            .Any(line => line is { Kind: BillKind.Machine, Price: null, Machine.Host: { Disk: not { StatesSpeed: true } } });
        string unknown = lacksDisk ? "cores and your disks" : "cores";
        return string.Join("; ", figures.Prepend($"{unknown} as fast as in the cost table \"{design.Experiment.Costs.Name}\""));
    }

    internal static string Untested(Plan design) => design.OutsideValidated is { } outside ? LedgerWords.Outside(outside) : "";

    /// <summary>Who or what can stop the network alone.</summary>
    internal static string Stoppers(ExperimentDefinition design)
    {
        LossUnit[] units = [.. Tolerance.Stated(design).Where(unit => unit >= LossUnit.Host).OrderDescending()];
        string[] names = [.. Tolerance.Indispensable(design)];
        return names.Length > 0 ? $"{Few(names)} can stop the network alone"
            : $"no single {string.Join(" or ", units.Select(Tolerance.Word))} can stop the network";
    }

    internal static string Losses(Plan design) => Stoppers(design.Experiment)
        + (design.Bill.Lines.Any(line => line.Machine.Services.Contains(ClientTraffic.GatewayName)) ? "; the gateway has no spare" : "")
        + (design.Bill.Lines.Any(line => line.IsLocal) ? "; local disks go with their machine" : "");

    internal static string Price(Alternative other, Bill bill) => other.Total is { } total
        ? FormattableString.Invariant($"{total - bill.Total:+#,0;-#,0;+0}") : "no design";

    /// <summary>Up to four names, and the number of the others.</summary>
    internal static string Few(IReadOnlyList<string> names) =>
        names.Count <= 4 ? string.Join(", ", names) : $"{string.Join(", ", names.Take(3))} and {names.Count - 3} more";

    internal static string Scheme(SignatureScheme scheme) => scheme switch
    {
        SignatureScheme.Ed25519 => "Ed25519",
        SignatureScheme.EcdsaP256 => "ECDSA",
        _ => $"ML-DSA-{scheme.ToString()[^2..]}",
    };
}
