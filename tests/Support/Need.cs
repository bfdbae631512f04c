namespace Aurigraph.Tests.Support;

/// <summary>What a test may need from its machine, other than a program on PATH.</summary>
internal enum Need
{
    Linux,

    /// <summary>Child processes that can be interrupted.</summary>
    Signals,

    /// <summary>Fused multiply-add that the C library can be told not to use.</summary>
    SwitchableFusedMultiply,

    /// <summary>strace, and the right to use it.</summary>
    Strace,

    Chromium,

    /// <summary>The server of PostgreSQL.</summary>
    Postgres,

    /// <summary>Compose 2 or later as a plug-in of the container client. No container engine is needed.</summary>
    ComposePlugin,

    /// <summary>The transcripts of etcd raft, from <see cref="ExternalData"/>.</summary>
    RaftTranscripts,

    /// <summary>The histories of Porcupine, from <see cref="ExternalData"/>.</summary>
    PorcupineHistories,
}
