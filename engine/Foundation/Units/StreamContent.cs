namespace Aurigraph.Units;

/// <summary>Which part of the committed stream a business or slim node receives.</summary>
public enum StreamContent
{
    /// <summary>References and bodies.</summary>
    Full,

    /// <summary>References only.</summary>
    Headers,

    /// <summary>Nothing.</summary>
    None,
}
