namespace Aurigraph.Calibration.Probes;

/// <summary>Bytes in place of a real transaction.</summary>
internal static class SampleTransaction
{
    /// <summary>Size without signature, bytes; the default of scenarios.</summary>
    public const int Size = 250;

    /// <summary>Size of the default signature, bytes.</summary>
    public const int Signature = 64;

    /// <summary>Size with the default signature, bytes.</summary>
    public const int SignedSize = Size + Signature;

    /// <summary>Creates the bytes of a transaction. Each number gives different bytes.</summary>
    public static byte[] Bytes(int number, int size = Size)
    {
        byte[] bytes = new byte[size];
        uint state = (uint)number + 1;
        for (int i = 0; i < size; i++)
        {
            state = unchecked((state * 1_664_525) + 1_013_904_223);
            bytes[i] = (byte)(state >> 24);
        }
        return bytes;
    }
}
