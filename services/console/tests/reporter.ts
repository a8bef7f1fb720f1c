import type { Reporter, TestCase, TestError, TestResult } from '@playwright/test/reporter';

/** One line per check, as ./mandala test counts them. A skipped test fails. */
export default class CheckLines implements Reporter {
  private checks = 0;
  private failed = 0;

  onTestEnd(test: TestCase, { status, errors, duration }: TestResult): void {
    if (status !== 'passed') this.failed++;
    console.log(`${status === 'passed' ? 'ok' : 'not ok'} ${++this.checks} - ${test.title}`);
    if (duration > 5000) console.log(`# ${Math.round(duration / 1000)} s`);
    errors.forEach((error) => this.onError(error));
  }

  onStdOut(chunk: string | Buffer): void {
    process.stdout.write(chunk);
  }

  onError({ stack, message }: TestError): void {
    console.log((stack ?? message ?? '').replace(/^/gm, '    '));
  }

  onEnd(): void {
    console.log(`${this.checks} checks, ${this.failed} failed`);
  }
}
