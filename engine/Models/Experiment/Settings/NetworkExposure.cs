namespace Aurigraph.Experiment;

/// <summary>What a scenario leaves open beyond loopback. A new network must state that. One that exists is only warned, because it
/// cannot change its keys, and its clients may have no token yet.</summary>
/// <param name="Warning">Sentences about all that is open, and how to close it.</param>
/// <param name="Refusal">Sentences with the keys that a new network needs; null if the scenario states all that is open.</param>
public sealed record NetworkExposure(string Warning, string? Refusal)
{
    private const string Drawn = "a file with the output of `openssl rand -hex 32`";

    /// <summary>Judges the settings of a node. Reads no file.</summary>
    /// <returns>Null if nothing is open.</returns>
    public static NetworkExposure? Of(ExperimentDefinition experiment)
    {
        List<Gap> gaps = [.. OfClients(experiment), .. OfServers(experiment.Live)];
        if (gaps.Count == 0)
            return null;
        List<Gap> unstated = experiment.Live.Access is ClientAccess.Open or ClientAccess.Closing ? [] : gaps.FindAll(g => !g.IsStated);
        return new NetworkExposure(
            string.Join(' ', gaps.Select(gap => gap.Harm)) + " docs/operating/deploying.md says how to close a network.",
            unstated.Count == 0 ? null : $"This would start a new network that is open. {string.Join(' ', unstated.Select(g => g.Harm))} "
                + $"On all nodes, set {string.Join(", and ", unstated.Select(g => g.Remedy))}. "
                + "If the network is meant to be open, set `live.access: open`.");
    }

    private static IEnumerable<Gap> OfClients(ExperimentDefinition experiment)
    {
        LiveSettings live = experiment.Live;
        if (NodeAddress.IsLoopback(live.Listen))
            yield break;
        if (live.Token is null || live.Access == ClientAccess.Closing)
        {
            string cause = live.Token is null ? "there is no token" : "`live.access: closing` lets clients in without the token";
            yield return new Gap($"Whoever reaches a node can read the ledger and submit transactions, because {cause}.",
                $"`live.token` to {Drawn}");
        }
        if (experiment.Crypto.Scheme != SignatureScheme.None && live.AccountSecret is null)
        {
            yield return new Gap("Whoever may submit can spend from any account, because the keys of the accounts follow from `seed`.",
                $"`live.accountSecret` to {Drawn}");
        }
    }

    private static IEnumerable<Gap> OfServers(LiveSettings live)
    {
        (string Key, ServerSettings? Server)[] servers = [("postgres", live.Services.Postgres), ("redis", live.Services.Redis)];
        return servers.Where(s => s.Server is { Tls: not true } server && !NodeAddress.IsLoopback(server.Address.Host)).Select(s =>
            new Gap($"Nodes do not verify the server of `live.{s.Key}`, so another machine can pose as it.",
                $"`live.{s.Key}.tls: true`", IsStated: s.Server!.Tls is false));
    }

    private sealed record Gap(string Harm, string Remedy, bool IsStated = false);
}
