import { useState } from 'preact/hooks';
import { dateTime } from '../format';

export interface Point {
  at: number;
  /** Undefined leaves a gap. */
  value?: number | null;
  /** Expected, not measured. */
  forecast?: boolean;
}

interface Props {
  label: string;
  points: Point[];
  format: (value: number) => string;
  large?: boolean;
}

/** Runs of points that have a value. */
function runs(points: Point[]): Point[][] {
  const all: Point[][] = [[]];
  for (const point of points) {
    if (point.value == null) all.push([]);
    else all.at(-1)?.push(point);
  }
  return all.filter((run) => run.length);
}

/** A line over time, from zero up. The pointer or the arrow keys read its values. */
export function Chart({ label, points, format, large }: Props) {
  const [chosen, setChosen] = useState<number>();
  const known = points.filter((point) => point.value != null);
  if (!known.length) return <div class={`chart no-data muted ${large ? 'large' : ''}`}>Nothing measured yet</div>;

  const values = known.map((point) => point.value ?? 0);
  const [low, high] = [Math.min(0, ...values), Math.max(0, ...values)];
  const [from, to] = [points[0]?.at ?? 0, points.at(-1)?.at ?? 0];
  const x = (point: Point) => (100 * (point.at - from)) / (to - from || 1);
  const y = (value: number) => 96 - (88 * (value - low)) / (high - low || 1);
  const line = (run: Point[]) => `M${run.map((point) => `${x(point)} ${y(point.value ?? 0)}`).join('L')}h0`;
  const measured = points.filter((point) => !point.forecast);
  const forecast = [...measured.slice(-1), ...points.filter((point) => point.forecast)];
  const shown = chosen === undefined ? undefined : known[chosen];

  function onPointerMove(event: PointerEvent & { currentTarget: HTMLElement }) {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    const distances = known.map((point) => Math.abs(x(point) - (100 * (event.clientX - left)) / width));
    setChosen(distances.indexOf(Math.min(...distances)));
  }

  function onKeyDown({ key }: KeyboardEvent) {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
    if (step) setChosen(Math.min(known.length - 1, Math.max(0, (chosen ?? known.length) + step)));
  }

  return (
    <div class={`chart ${large ? 'large' : ''}`}>
      <div
        class="plot"
        role="img"
        aria-label={`${label} from ${dateTime(from)} to ${dateTime(to)}, at most ${format(high)}`}
        tabIndex={0}
        onPointerMove={onPointerMove}
        onPointerLeave={() => setChosen(undefined)}
        onKeyDown={onKeyDown}
        onBlur={() => setChosen(undefined)}
      >
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          {runs(measured).map((run) => (
            <>
              <path class="area" d={`${line(run)}V${y(0)}H${x(run[0] as Point)}z`} />
              <path class="line" d={line(run)} />
            </>
          ))}
          {forecast.length > 1 && runs(forecast).map((run) => <path class="line forecast" d={line(run)} />)}
          <path class="axis" d={`M0 ${y(0)}H100`} />
          {shown && <path class="axis" d={`M${x(shown)} 0V100`} />}
        </svg>
      </div>
      <div class="chart-caption muted" aria-live="polite">
        {shown ? (
          <span>
            <strong>{format(shown.value ?? 0)}</strong> {dateTime(shown.at)} {shown.forecast && '(expected)'}
          </span>
        ) : large ? (
          [from, to].map((at) => <span>{dateTime(at)}</span>)
        ) : (
          <span>peak {format(high)}</span>
        )}
      </div>
    </div>
  );
}
