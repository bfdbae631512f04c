using Aurigraph.Capacity.Draws;

namespace Aurigraph.Capacity.Tests.Draws;

public sealed class SensitivityIndicesTests
{
    private const double Tolerance = 0.03;
    private const int Rows = 4096, RowsOfStudy = 256;
    private const double A = 7, B = 0.1;

    private static readonly double[] Weights = [4, 2, 1, 0];

    public static TheoryData<ulong> Seeds => [.. Enumerable.Range(1, 20).Select(s => (ulong)s)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Indices_of_known_functions_converge_to_the_right_values(ulong seed)
    {
        double all = Weights.Sum(w => w * w);
        SensitivityIndices sum = IndicesOf(p => p.Select((u, i) => Weights[i] * u).Sum(), Weights.Length, RowsOfStudy, seed);

        IsIshigami(IndicesOf(Ishigami, 3, 2048, seed));
        AreNear([.. Weights.Select(w => w * w / all)], sum.Total);
        AreNear([.. Weights.Select(w => w * w / all)], sum.First);
    }

    [Fact]
    public void Choices_that_only_matter_together_have_no_first_order_index_and_one_that_matters_alone_has_it_all()
    {
        SensitivityIndices indices = IndicesOf(p => (Sign(p[0]) * Sign(p[1])) + (Math.Floor(3 * p[2]) * Math.Sqrt(1.5)), 3, 1024, 7);

        AreNear([0, 0, 0.5], indices.First);
        AreNear([0.5, 0.5, 0.5], indices.Total);

        static double Sign(double share) => share < 0.5 ? -1 : 1;
    }

    [Fact]
    public void A_faint_input_keeps_its_index_and_costs_no_further_evaluations()
    {
        int evaluations = 0;
        double Sum(double[] point, double _)
        {
            evaluations++;
            return point[0] + (0.07 * point[1]);
        }
        var rows = new IndexRows(Sum, 2, 7);

        rows.DropFaint(64, 0.01);

        Assert.Equal(0.07 * 0.07, rows.Of(RowsOfStudy).Total[1], 0.001);
        Assert.Equal((64 * 4) + ((RowsOfStudy - 64) * 3), evaluations);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(42)]
    [InlineData(99)]
    public void The_Ishigami_function_has_its_known_indices(ulong seed) => IsIshigami(IndicesOf(Ishigami, 3, Rows, seed));

    // Ishigami and Homma (1990): sin x1 + a sin^2 x2 + b x3^4 sin x1 over [-pi, pi]^3.
    private static double Ishigami(double[] point)
    {
        double[] x = [.. point.Select(u => Math.PI * ((2 * u) - 1))];
        return Math.Sin(x[0]) + (A * Math.Sin(x[1]) * Math.Sin(x[1])) + (B * Math.Pow(x[2], 4) * Math.Sin(x[0]));
    }

    private static void IsIshigami(SensitivityIndices indices)
    {
        double ofFirst = (0.5 * (1 + (B * Math.Pow(Math.PI, 4) / 5)) * (1 + (B * Math.Pow(Math.PI, 4) / 5)));
        double ofSecond = A * A / 8, ofBoth = B * B * Math.Pow(Math.PI, 8) * 8 / 225;
        double all = ofFirst + ofSecond + ofBoth;
        AreNear([ofFirst / all, ofSecond / all, 0], indices.First);
        AreNear([(ofFirst + ofBoth) / all, ofSecond / all, ofBoth / all], indices.Total);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(42)]
    public void In_a_sum_first_and_total_index_are_the_share_of_the_input_variance(ulong seed)
    {
        double all = Weights.Sum(w => w * w);
        SensitivityIndices indices = IndicesOf(p => p.Select((u, i) => Weights[i] * u).Sum(), Weights.Length, Rows, seed);
        AreNear([.. Weights.Select(w => w * w / all)], indices.First);
        AreNear([.. Weights.Select(w => w * w / all)], indices.Total);
    }

    [Fact]
    public void Points_without_a_value_are_ignored()
    {
        SensitivityIndices indices = IndicesOf(p => p[1] > 0.9 ? double.NaN : p[0], 2, Rows, 5);
        AreNear([1, 0], indices.Total);
    }

    private static SensitivityIndices IndicesOf(Func<double[], double> function, int inputs, int rows, ulong seed) =>
        new IndexRows((point, _) => function(point), inputs, seed).Of(rows);

    private static void AreNear(double[] expected, IReadOnlyList<double> found) =>
        Assert.All(expected.Zip(found), pair => Assert.InRange(pair.Second, pair.First - Tolerance, pair.First + Tolerance));
}
