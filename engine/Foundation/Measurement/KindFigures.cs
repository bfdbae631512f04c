namespace Aurigraph.Measurement;

/// <summary>Throughput and finality of one kind of transaction in a mix.</summary>
/// <param name="Name">The name of the kind.</param>
/// <param name="Share">Its share of the offered transactions, as the mix states it; from 0 to 1.</param>
/// <param name="CommittedTps">Its transactions per second that became final in the measurement window.</param>
/// <param name="Finality">The finality of its transactions that were due in the window. Its number of unfinished transactions is an
/// estimate: its share of all unfinished transactions, rounded up.</param>
public sealed record KindFigures(string Name, double Share, double CommittedTps, Distribution Finality);
