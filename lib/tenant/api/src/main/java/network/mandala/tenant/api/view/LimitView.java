package network.mandala.tenant.api.view;

/**
 * A project's daily spending limit, as it is shown.
 *
 * @param satoshisPerDay null: there is no limit
 * @param spentTodaySatoshis since 00:00 UTC
 * @param reached whether the project is stopped by it
 */
public record LimitView(Long satoshisPerDay, long spentTodaySatoshis, boolean reached) {}
