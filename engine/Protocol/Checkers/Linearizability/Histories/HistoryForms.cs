namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Describes the forms in which histories are read, for messages.</summary>
internal static class HistoryForms
{
    /// <summary>An example of each form.</summary>
    public const string Known =
        "EDN or JSON with a map for each event (`{:process 0, :type :invoke, :f :write, :value 3}`), in one vector or one after the " +
        "other; Jepsen logs (`INFO  jepsen.util - 0 :invoke :write 3`); lines such as `0 :invoke :write 3`";
}
