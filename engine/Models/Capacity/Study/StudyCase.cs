namespace Aurigraph.Capacity.Study;

/// <summary>What the subject of a study would sustain if its user chose otherwise. The figures are calculated, not simulated.</summary>
/// <param name="Change">The other choice in words, such as "100M accounts".</param>
/// <param name="Tps">Transactions per second as written; 0 if it does not fit its memory, and null if unknown.</param>
/// <param name="BestTps">The same with the best settings that were found for the stated choices; null without such settings.</param>
public sealed record StudyCase(string Change, double? Tps, double? BestTps);
