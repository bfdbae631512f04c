namespace Aurigraph.Experiment;

/// <summary>What a trial run of an application's set-up has written. The default stands for nothing.
/// <para>The trial has few records, so these are estimates for models, and no node may rely on them. Only for an application without
/// records is the trial the whole set-up.</para></summary>
/// <param name="SetsAccounts">Whether it has set any account.</param>
/// <param name="Records">How many records it will put, scaled to <see cref="Accounts.Records"/>.</param>
/// <param name="RecordBytes">The bytes of their keys and values, scaled in the same way.</param>
public readonly record struct SetUpSample(bool SetsAccounts, long Records, long RecordBytes);
