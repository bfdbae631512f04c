namespace Aurigraph.Node.Calls;

/// <summary>The balances of the accounts that a batch names. Not thread-safe.</summary>
public interface IBalanceAccess
{
    /// <summary>The balance of such an account.</summary>
    long this[int account] { get; set; }
}
