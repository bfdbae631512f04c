using System.Buffers.Binary;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Transactions;

/// <summary>The encoding of a transaction that stores code. It begins like a <see cref="Transfer"/>: the deployer is the payer; the
/// payee is the length of the code in three bytes, and a mark in five; the amount is the first eight bytes of the code's SHA-256. The code
/// follows the nonce. Code that does not fit into the size of a transfer is the data of a <see cref="Call"/>.</summary>
/// <remarks>The mark makes the payee negative. No release has admitted such a transfer from a client, and it moves no money. The amount
/// makes deployments of different code different transfers, so that the rules for duplicates and nonces hold for them too.</remarks>
public static class ContractDeployment
{
    /// <summary>Maximum size of the code in bytes, however large transactions are. Part of the format.</summary>
    public const int CodeBytesMax = 24_576;

    private const int LengthBits = 24;

    /// <summary>The bytes 43 4F 44 45 81: "CODE", then the sign bit and the version of this encoding.</summary>
    private const long Mark = unchecked((long)0x81_45_44_4F_43_000000);

    /// <summary>Returns how many bytes of code fit into a transaction; 0 if none do.</summary>
    /// <param name="transactionSize">Size of a transaction without its signature, in bytes.</param>
    public static int Room(int transactionSize) => Math.Clamp(transactionSize - Transfer.MinSize, 0, CodeBytesMax);

    /// <summary>Writes a deployment, and zeros to the rest of the transaction.</summary>
    /// <param name="bytes">One transaction, without its signature.</param>
    /// <param name="deployer">The account that signs it.</param>
    /// <param name="nonce">The nonce, as in a transfer of that account.</param>
    /// <param name="code">From 1 to <see cref="Room"/> bytes.</param>
    /// <exception cref="ArgumentOutOfRangeException">The code is empty or does not fit.</exception>
    public static void Write(Span<byte> bytes, long deployer, ulong nonce, ReadOnlySpan<byte> code)
    {
        ArgumentOutOfRangeException.ThrowIfZero(code.Length);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(code.Length, Room(bytes.Length));
        new Transfer(deployer, Mark + code.Length, (long)BatchDigest.Of(code).A, nonce).Write(bytes);
        code.CopyTo(bytes[Transfer.MinSize..]);
    }

    /// <summary>Returns a deployment that has the size of its code.</summary>
    /// <param name="deployer">The account that signs it.</param>
    /// <param name="nonce">The nonce, as in a transfer of that account.</param>
    /// <param name="code">From 1 to <see cref="CodeBytesMax"/> bytes.</param>
    /// <param name="signatureBytes">The room to leave for the signature.</param>
    public static byte[] AsCall(long deployer, ulong nonce, ReadOnlySpan<byte> code, int signatureBytes)
    {
        var call = new Transaction { Kind = Call.DeploymentKind, Signer = (int)deployer, Data = code };
        byte[] bytes = new byte[CallLimits.SizeOf(call) + signatureBytes];
        Call.Write(bytes, call, nonce);
        return bytes;
    }

    /// <summary>Returns whether a transaction has the mark of a deployment.</summary>
    /// <param name="transaction">At least <see cref="Transfer.MinSize"/> bytes.</param>
    public static bool IsMarked(ReadOnlySpan<byte> transaction) =>
        BinaryPrimitives.ReadInt64LittleEndian(transaction[sizeof(long)..]) >> LengthBits == Mark >> LengthBits
        || (Call.IsMarked(transaction) && Call.KindOf(transaction) == Call.DeploymentKind);

    /// <summary>Returns the code of a deployment; empty unless mark, length and digest are all right.</summary>
    /// <param name="transaction">One transaction, of at least <see cref="Transfer.MinSize"/> bytes.</param>
    public static ReadOnlySpan<byte> CodeOf(ReadOnlySpan<byte> transaction)
    {
        if (!IsMarked(transaction))
            return [];
        if (Call.IsMarked(transaction))
            return Call.TryRead(transaction, int.MaxValue, out Transaction call) && call.Data.Length <= CodeBytesMax ? call.Data : [];
        var head = Transfer.Read(transaction);
        int length = (int)(head.To - Mark);
        if (length > Room(transaction.Length))
            return [];
        ReadOnlySpan<byte> code = transaction.Slice(Transfer.MinSize, length);
        return (long)BatchDigest.Of(code).A == head.Amount ? code : [];
    }
}
