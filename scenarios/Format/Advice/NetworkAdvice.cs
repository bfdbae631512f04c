using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of TCP buffers that are too small, of compression that cannot work, and of containers whose region has no link in the
/// network.</summary>
internal static class NetworkAdvice
{
    /// <summary>Adds these warnings.</summary>
    public static void Give(ExperimentDefinition experiment, WarningList warnings)
    {
        if (TcpBuffers.Of(experiment) is { } buffers)
            warnings.When(true, "network.kernel-buffers", buffers.Advice);
        double signatures = WireCompression.SignatureShare(experiment);
        if (experiment.Network.Compression?.Ratio is { } stated && stated < signatures)
        {
            warnings.When(true, "network.compression-out-of-reach", string.Create(CultureInfo.InvariantCulture,
                $"Signatures do not compress, so the best possible ratio for these transactions is {signatures:0.00}. " +
                $"The ratio of {stated:0.###} applies to the other bytes, which gives {WireCompression.OfTransactions(experiment):0.00}."));
        }
        SortedSet<string> linked = new(StringComparer.Ordinal);
        foreach (LinkRule link in experiment.Network.Links)
        {
            foreach (string place in new[] { link.From, link.To }.Where(p => !NodeId.TryParse(p, out _)))
                linked.Add(place);
        }
        if (linked.Count == 0)
            return;
        string known = PrintableText.Short(string.Join(", ", linked), 500);
        foreach (IGrouping<string?, Container> group in experiment.Deployment.Containers.Where(c => c.Region is null
            || !linked.Contains(c.Region)).GroupBy(c => c.Region))
        {
            string names = group.Count() == 1
                ? group.First().Id : $"{group.First().Id} and {Counted.Of(group.Count() - 1, "more container")}";
            string why = group.Key is null ? "name no region" : $"are in {group.Key}, for which the network has no link";
            warnings.When(true, "network.region-without-links",
                $"{names} {why}; they use the default link (regions of the network: {known}).");
        }
    }
}
