namespace Aurigraph.Capacity.Ceilings;

/// <summary>Erlang's loss formula: the share of random arrivals that is refused because all places are taken. It holds for any distribution
/// of the holding time (A. K. Erlang 1917; insensitivity: B. A. Sevastyanov 1957).</summary>
internal static class ErlangLoss
{
    private const double Precision = 1e-6;

    /// <summary>The last answer on this thread. A search asks the same for thousands of designs.</summary>
    [ThreadStatic]
    private static (double Places, double Refused, double Offered) _last;

    /// <summary>The offered load, in erlangs, at which a given share of arrivals is refused.</summary>
    /// <param name="places">Number of places, at least 1.</param>
    /// <param name="refused">Share of refused arrivals, above 0 and below 1.</param>
    public static double Offered(double places, double refused)
    {
        if ((_last.Places, _last.Refused) != (places, refused))
            _last = (places, refused, Solve(places, refused));
        return _last.Offered;
    }

    /// <summary>The share of refused arrivals: 1 / (1 + n/a + n(n-1)/a^2 + ...). The sum ends when further terms are negligible, after some
    /// multiples of sqrt(n) terms.</summary>
    /// <param name="places">Number of places.</param>
    /// <param name="offered">Offered load in erlangs, positive.</param>
    public static double Refused(double places, double offered)
    {
        double sum = 1;
        double term = 1;
        for (double left = places; left > 0; left--)
        {
            term *= left / offered;
            sum += term;
            if (term < sum * 1e-12 || double.IsInfinity(sum))
                break;
        }
        return 1 / sum;
    }

    private static double Solve(double places, double refused)
    {
        // Newton's method. The logarithm of the share is concave in that of the load, so all steps but the first approach from below.
        double offered = places, step;
        do
        {
            double share = Refused(places, offered);
            double slope = places - (offered * (1 - share));
            step = Math.Log(refused / share) / slope;
            offered *= Math.Exp(step);
        }
        while (Math.Abs(step) > Precision && offered > 0);
        return offered;
    }
}
