namespace Aurigraph.Units;

/// <summary>Where the signatures of transactions are verified.</summary>
public enum VerifyAt
{
    /// <summary>Only on the business node that admits the transaction.</summary>
    Ingress,

    /// <summary>Also on every validator, before it stores the body.</summary>
    EveryValidator,

    /// <summary>Also on one validator of each container.</summary>
    EveryContainer,
}
