namespace Aurigraph.Node.Wire;

/// <summary>What is wrong with a received frame.</summary>
public enum WireError
{
    /// <summary>A length does not match the available bytes.</summary>
    Length,

    /// <summary>The frame has another version of the format.</summary>
    Version,

    /// <summary>A checksum does not match.</summary>
    Checksum,

    /// <summary>The message type is unknown.</summary>
    Type,

    /// <summary>A field has an invalid value.</summary>
    Value,

    /// <summary>The frame is addressed to another node, or names another sender than the one it came from.</summary>
    Address,
}
