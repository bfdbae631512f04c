namespace Aurigraph.SampleClient;

/// <summary>A transfer. Store it with its nonce before you send it, and never change it.</summary>
internal sealed record Payment(long Payer, long Payee, long Amount, ulong Nonce);
