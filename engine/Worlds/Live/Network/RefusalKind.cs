namespace Aurigraph.Live.Network;

/// <summary>Why a connection is refused or closed. Values below 16 are sent in answers to greetings.</summary>
public enum RefusalKind
{
    /// <summary>Not refused.</summary>
    None = 0,

    /// <summary>The other side shares no protocol version with this one.</summary>
    Version = 1,

    /// <summary>The other side belongs to another cluster.</summary>
    Cluster = 2,

    /// <summary>The other side runs another scenario.</summary>
    Scenario = 3,

    /// <summary>Another node than the expected one listens at the address.</summary>
    WrongNode = 4,

    /// <summary>The certificate is not valid, or names another node.</summary>
    Certificate = 5,

    /// <summary>The maximum number of connections is reached.</summary>
    TooMany = 6,

    /// <summary>This side accepts no clients.</summary>
    NoClients = 7,

    /// <summary>The other side does not prove that it knows the secret of the cluster.</summary>
    Secret = 8,

    /// <summary>The other side names a node that the network does not have.</summary>
    UnknownNode = 9,

    /// <summary>The other side only wanted to learn the terms of the network, which the answer has.</summary>
    Inquiry = 10,

    /// <summary>The data makes no sense, for example because it belongs to another protocol.</summary>
    Garbage = 16,

    /// <summary>Nothing, or too little, arrived in time.</summary>
    Silence = 17,

    /// <summary>The connection had not identified itself and was closed to make room for a newer one.</summary>
    Evicted = 18,

    /// <summary>The TLS handshake failed.</summary>
    Tls = 19,

    /// <summary>The other side sent an invalid frame, or one that it may not send.</summary>
    Frame = 20,

    /// <summary>The other side sent a frame above the maximum size.</summary>
    Oversize = 21,

    /// <summary>A frame did not match its checksum.</summary>
    Checksum = 22,

    /// <summary>The other side credited bytes that were never sent, or took credit back.</summary>
    Credit = 23,
}
