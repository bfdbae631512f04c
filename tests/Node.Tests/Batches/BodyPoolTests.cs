using System.Runtime.InteropServices;
using Aurigraph.Node.Batches;

namespace Aurigraph.Node.Tests.Batches;

public sealed class BodyPoolTests
{
    private readonly BodyPool _pool = new(smallestBytes: 100, idleBytesMax: 3_000) { Poisons = true };

    [Fact]
    public void An_array_is_lent_again_only_when_all_its_parts_are_back()
    {
        Memory<byte> loan = _pool.Lend(1_000);
        byte[] array = ArrayOf(loan);
        BodyPool.Share(loan[..300]);
        BodyPool.Return(loan[..600]);
        BodyPool.Return(loan[600..]);
        Assert.NotSame(array, ArrayOf(_pool.Lend(1_000)));

        BodyPool.Return(loan[..300]);

        Assert.Same(array, ArrayOf(_pool.Lend(1_000)));
    }

    [Fact]
    public void An_ended_loan_cannot_be_used_even_after_its_array_was_lent_again()
    {
        Memory<byte> loan = _pool.Lend(1_000);
        BodyPool.Return(loan);
        _pool.Lend(1_000);

        Assert.Throws<ObjectDisposedException>(loan.ToArray);
        Assert.Throws<ObjectDisposedException>(() => ArrayOf(loan));
        Assert.Throws<ObjectDisposedException>(() => BodyPool.Share(loan));
        Assert.Throws<ObjectDisposedException>(() => BodyPool.Return(loan));
    }

    [Fact]
    public void A_reader_that_has_kept_the_array_finds_poison()
    {
        Memory<byte> loan = _pool.Lend(1_000);
        loan.Span.Fill(7);
        byte[] array = ArrayOf(loan);

        BodyPool.Return(loan);

        Assert.DoesNotContain((byte)7, array);
    }

    [Theory]
    [InlineData(1_126, false)]
    [InlineData(1_125, true)]
    [InlineData(750, true)]
    [InlineData(749, false)]
    public void An_array_serves_loans_that_fill_at_least_two_thirds_of_it(int length, bool isReused)
    {
        Memory<byte> first = _pool.Lend(1_000);
        byte[] array = ArrayOf(first);
        BodyPool.Return(first);

        Memory<byte> second = _pool.Lend(length);

        Assert.Equal((length, isReused), (second.Length, ArrayOf(second) == array));
    }

    [Fact]
    public void The_oldest_idle_arrays_are_dropped_at_the_limit()
    {
        Memory<byte>[] loans = [.. Enumerable.Range(0, 5).Select(_ => _pool.Lend(1_000))];
        byte[][] arrays = Array.ConvertAll(loans, ArrayOf);
        Array.ForEach(loans, loan => BodyPool.Return(loan));

        int[] reused = [.. loans.Select(_ => Array.IndexOf(arrays, ArrayOf(_pool.Lend(1_000))))];

        Assert.Equal([4, 3, -1, -1, -1], reused);
    }

    [Fact]
    public void Memory_that_is_too_small_to_lend_stays_valid_after_its_return()
    {
        Memory<byte> small = _pool.Lend(99);
        small.Span.Fill(7);

        BodyPool.Return(small);

        Assert.Equal(99, small.Span.Count((byte)7));
    }

    private static byte[] ArrayOf(Memory<byte> memory) =>
        MemoryMarshal.TryGetArray<byte>(memory, out ArraySegment<byte> segment) ? segment.Array! : throw new InvalidOperationException();
}
