using Aurigraph.Units;

namespace Aurigraph.Applications.Records;

/// <summary>What decides the state of a ledger before its first log entry.</summary>
/// <param name="FirstVersion">The version of the application that executes that entry.</param>
/// <param name="Accounts">The number of accounts; at least 1.</param>
/// <param name="Records">The value of <c>workload.records.existing</c>; not negative.</param>
public sealed record Genesis(IApplication FirstVersion, long Accounts, long Records)
{
    /// <summary>Runs <see cref="IApplication.SetUp"/>. A failure of the writer is passed on as it is, even if the application has caught
    /// it, because the state is then incomplete.</summary>
    /// <exception cref="ApplicationSetUpException">The application has thrown.</exception>
    public void WriteTo(IStateWriter writer)
    {
        var state = new InitialState(this, writer);
        try
        {
            FirstVersion.SetUp(state);
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            state.WriteFailure?.Throw();
            throw new ApplicationSetUpException(
                $"{FirstVersion.GetType().Name}.{nameof(IApplication.SetUp)} threw {thrown.GetType().Name} with "
                + $"{Counted.Of(Accounts, "account")} and {Counted.Of(Records, "record")}: {thrown.Message.TrimEnd('.')}", thrown);
        }
        state.WriteFailure?.Throw();
    }
}
